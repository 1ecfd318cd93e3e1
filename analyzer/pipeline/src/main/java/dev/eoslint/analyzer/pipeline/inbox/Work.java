package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The code that a call of an inbox class runs, or would run.
 *
 * @param accesses its reads and writes of the database
 * @param runs tells whether a call is part of it
 * @param isAround tells whether a method, statement or template encloses the call of the inbox
 * @param mayHold tells whether a statement around one of its calls is part of it, or may be moved
 *     into it
 * @param inbox the code of the inbox class; empty if the call is only planned
 */
record Work(
    FlowCode code,
    List<DatabaseAccess> accesses,
    Predicate<Occurrence> runs,
    Predicate<Site> isAround,
    Predicate<Site> mayHold,
    Optional<Site> inbox) {

  static Work of(InboxUse use, FlowCode code, List<DatabaseAccess> all) {
    List<Site> way = use.call().way();
    Site type = use.type().declaration().site();
    return new Work(
        code,
        all.stream().filter(access -> use.runs(access.at())).toList(),
        use::runs,
        span -> way.stream().anyMatch(span::contains),
        statement ->
            use.call().site().contains(statement)
                || (!type.contains(statement)
                    && way.stream()
                        .flatMap(call -> Syntax.methodAround(call, use.call().frame()).stream())
                        .noneMatch(caller -> caller.declaration().site().contains(statement))),
        Optional.of(type));
  }

  /** Returns the part of {@code host} that ends with the last of these accesses. */
  static Work in(MethodSymbol host, List<DatabaseAccess> accesses, FlowCode code) {
    List<Site> sites =
        accesses.stream().flatMap(access -> access.at().siteIn(host).stream()).toList();
    List<Site> callers =
        accesses.get(0).at().way().stream()
            .takeWhile(call -> !host.declaration().site().contains(call))
            .toList();
    Site last = sites.stream().max(Occurrence.BY_END).orElseThrow();
    return new Work(
        code,
        accesses,
        call ->
            call.siteIn(host).filter(it -> Occurrence.BY_END.compare(it, last) <= 0).isPresent(),
        span ->
            callers.stream().anyMatch(span::contains)
                || sites.stream().allMatch(site -> span.contains(site) && !span.equals(site)),
        statement ->
            accesses.get(0).at().frame().entered().stream()
                .takeWhile(method -> !method.equals(host))
                .noneMatch(caller -> caller.declaration().site().contains(statement)),
        Optional.empty());
  }

  Stream<DatabaseAccess> writes() {
    return accesses.stream().filter(DatabaseAccess::writes);
  }

  /** Returns the writes that commit without the inbox, unlike the change of a detached entity. */
  Stream<DatabaseAccess> committedWrites() {
    return writes()
        .filter(write -> !write.client().isEmpty() || !transactionsAt(write.at()).isEmpty());
  }

  /** Returns its library calls, sorted by the calls that lead to them. */
  Stream<Call> calls() {
    return DatabaseAccess.callsOf(code)
        .filter(call -> runs.test(call.at()))
        .sorted(Comparator.comparing(call -> call.at().way().toString()));
  }

  /** Returns whether a method, statement or template belongs to the work. */
  boolean has(Site span) {
    return !isAround.test(span) && inbox.filter(type -> type.contains(span)).isEmpty();
  }

  /** Returns the transactions that the work declares around a call, innermost first. */
  List<Transaction> transactionsAt(Occurrence call) {
    return new Surroundings(code, call)
        .intendedTransactions()
        .filter(layer -> has(layer.span()))
        .toList();
  }

  /** Returns the methods of the work that run at a call. */
  Stream<MethodSymbol> methodsAt(Occurrence call) {
    return call.frame().entered().stream().filter(method -> has(method.declaration().site()));
  }

  /** Returns whether a write can come before a call, also in an earlier round of a loop. */
  boolean writesBefore(Occurrence call) {
    return committedWrites()
        .map(DatabaseAccess::at)
        .anyMatch(write ->
            write.precedes(call)
                || write.frame().loops().stream()
                    .anyMatch(loop -> has(loop) && call.frame().loops().contains(loop)));
  }

  JavaProject project() {
    return accesses.get(0).at().frame().type().project();
  }
}
