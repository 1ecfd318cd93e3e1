package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The method in which a listener would call an inbox class. If its writes are in one transaction
 * already, the call goes inside that one.
 *
 * @param chain the methods from the listener to that one, through which the record is passed
 * @param covered the accesses that the call would run
 */
record Placement(List<MethodSymbol> chain, List<DatabaseAccess> covered) {
  private static final Set<String> BEAN_MARKS =
      Set.of("Component", "Repository", "Service", "Transactional");

  MethodSymbol host() {
    return chain.get(chain.size() - 1);
  }

  /** Chooses the method for some accesses, of which at least one writes. */
  record Finder(FlowCode code, Records records, List<DatabaseAccess> accesses) {

    Placement find() {
      List<MethodSymbol> reachable = reachable(firstWrite());
      return onlyTransaction()
          .flatMap(transaction -> inside(transaction, reachable))
          .orElseGet(() -> upTo(reachable, 0, accesses));
    }

    private Occurrence firstWrite() {
      return writes().get(0).at();
    }

    /** Returns the writes that a retry may not repeat, or all if it may repeat each. */
    List<DatabaseAccess> writes() {
      List<DatabaseAccess> all = accesses.stream().filter(DatabaseAccess::writes).toList();
      List<DatabaseAccess> harmful = all.stream().filter(DatabaseAccess::mayRepeat).toList();
      return harmful.isEmpty() ? all : harmful;
    }

    private Optional<Transaction> onlyTransaction() {
      return transactionOf(firstWrite())
          .filter(transaction ->
              writes().stream()
                  .map(DatabaseAccess::at)
                  .allMatch(write ->
                      transactionOf(write).equals(Optional.of(transaction))
                          && isInSameRun(write, transaction)));
    }

    private Optional<Transaction> transactionOf(Occurrence write) {
      return Obstacles.effective(new Surroundings(code, write).intendedTransactions());
    }

    /** Returns whether the same calls lead into a transaction as for the first write. */
    private boolean isInSameRun(Occurrence access, Transaction transaction) {
      Function<Occurrence, List<Site>> callers =
          at -> at.way().stream().takeWhile(call -> !transaction.span().contains(call)).toList();
      return access.isWithin(transaction.span())
          && callers.apply(access).equals(callers.apply(firstWrite()));
    }

    /** Returns the place in a transaction, unless a lookup before it would see a retry's writes. */
    private Optional<Placement> inside(Transaction transaction, List<MethodSymbol> reachable) {
      Map<Boolean, List<DatabaseAccess>> inside =
          accesses.stream()
              .collect(Collectors.partitioningBy(each -> isInSameRun(each.at(), transaction)));
      List<DatabaseAccess> covered = inside.getOrDefault(true, List.of());
      boolean decidedOutside =
          inside.getOrDefault(false, List.of()).stream()
              .filter(lookup -> !lookup.writes() && lookup.at().precedes(firstWrite()))
              .anyMatch(lookup -> accesses.stream().anyMatch(write -> write.mayChange(lookup)));
      return IntStream.range(0, reachable.size())
          .filter(depth -> reachable.get(depth).declaration().site().contains(transaction.span()))
          .filter(depth -> !decidedOutside && isBean(reachable.get(depth)))
          .mapToObj(depth -> upTo(reachable, depth, covered))
          .findFirst();
    }

    /**
     * Returns the place at a depth, or in the innermost method below it that makes all accesses and
     * sends, and so can part them.
     */
    private Placement upTo(List<MethodSymbol> reachable, int least, List<DatabaseAccess> covered) {
      List<Occurrence> sends = code.events(Event::isSend).map(Occurrence::of).toList();
      List<Occurrence> all =
          Stream.concat(covered.stream().map(DatabaseAccess::at), sends.stream()).toList();
      int depth = least;
      for (int next = least + 1; next < reachable.size() && !sends.isEmpty(); next++) {
        if (isBean(reachable.get(next)) && shareCalls(all, next)) {
          depth = next;
        }
      }
      return new Placement(reachable.subList(0, depth + 1), covered);
    }

    private boolean shareCalls(List<Occurrence> all, int count) {
      List<Site> calls = firstWrite().way().subList(0, count);
      return all.stream()
          .map(Occurrence::way)
          .allMatch(way -> way.size() > count && way.subList(0, count).equals(calls));
    }

    /**
     * Returns the methods on the way to a write that can be given the record: each runs once for
     * it, is called directly by the one before, and is compiled with the listener.
     */
    private List<MethodSymbol> reachable(Occurrence write) {
      List<MethodSymbol> methods = new ArrayList<>(List.of(records.entry()));
      for (CallStep step : write.frame().path()) {
        MethodSymbol caller = methods.get(methods.size() - 1);
        Optional<MethodSymbol> callee =
            write.frame().entered().stream()
                .filter(method -> method.isCalleeOf(step) && isBesideListener(method))
                .filter(method -> callsOnce(caller, step.site(), method))
                .findFirst();
        if (callee.isEmpty()) {
          break;
        }
        methods.add(callee.get());
      }
      return methods;
    }

    private boolean callsOnce(MethodSymbol caller, Site call, MethodSymbol callee) {
      Optional<Site> round =
          records
              .roundsOverBatch()
              .map(Records.Round::site)
              .filter(it -> it.contains(call))
              .findFirst();
      boolean repeated =
          caller
                  .find(Statement.Loop.class)
                  .anyMatch(
                      loop -> loop.site().contains(call) && !round.equals(Optional.of(loop.site())))
              || caller
                  .find(Expression.Lambda.class)
                  .anyMatch(function -> function.site().contains(call));
      return !repeated
          && (round.isPresent() || !caller.equals(records.entry()) || records.batch().isEmpty())
          && caller
              .find(Expression.Call.class)
              .anyMatch(it -> it.site().equals(call) && caller.part(it).mayCall(callee));
    }

    private boolean isBesideListener(MethodSymbol method) {
      return sourceFolderOf(method.owner()).equals(sourceFolderOf(records.entry().owner()));
    }

    private static String sourceFolderOf(TypeSymbol type) {
      String folder = Folders.parent(type.file().path());
      return folder.substring(0, Math.max(0, folder.length() - type.file().packageName().length()));
    }

    private boolean isBean(MethodSymbol method) {
      TypeSymbol owner = method.owner();
      return !method.declaration().isStatic()
          && !owner.isInterface()
          && (owner.equals(records.entry().owner())
              || method
                  .annotationsWithOwner()
                  .anyMatch(it -> BEAN_MARKS.contains(it.simpleName())));
    }
  }
}
