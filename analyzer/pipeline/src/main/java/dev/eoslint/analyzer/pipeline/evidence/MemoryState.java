package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds state that a pipeline carries in memory from one record to the next, such as a queue, a set
 * of seen ids or a running total. No abort or crash restores it, so it becomes a gap or an
 * assumption in the pipeline's verdict.
 */
public record MemoryState(FlowCode code) {

  public Grounds find() {
    Stream<Grounds> queues =
        code.events(event -> event.what() == Event.Plain.ENQUEUES)
            .map(
                event ->
                    Grounds.open(
                        Doubt.LOSS_AND_DUPLICATE,
                        event.site(),
                        "Record data goes into a queue in memory, and what takes it from there is not followed.",
                        "Process the record on the thread that gets it."));
    Stream<Grounds> collections =
        code.events(event -> true)
            .flatMap(
                event ->
                    event
                        .as(Event.Remembers.class)
                        .filter(store -> !store.local() || outlivesRecord(store.variable(), event))
                        .map(store -> collection(store, event))
                        .stream());
    Stream<Grounds> totals =
        code.isTransactional()
            ? code.events(Event::isSend).flatMap(this::totalsIn).map(MemoryState::notRolledBack)
            : code.events(event -> event.isWork() && !code.onlyProduces())
                .flatMap(this::totalsIn)
                .map(total -> Grounds.assumed(total, "This total may start again after a crash."));
    return Grounds.all(Stream.of(queues, collections, totals).flatMap(Function.identity()));
  }

  private Grounds collection(Event.Remembers store, Event event) {
    Site site = event.site();
    boolean resultUsed = !code.trace().meanings().isDropped(site);
    if (code.isTransactional() && (resultUsed || isReadBack(store.variable(), site))) {
      return notRolledBack(site);
    } else if (store.claims() && resultUsed) {
      return Grounds.open(
              Doubt.LOSS,
              site,
              "The record is marked as done in an in-memory collection, so a retry after a failure may be skipped.",
              "Mark it as done after processing it, or in the same transaction as its writes.")
          .reportedBy("duplicate-check-skips-work");
    } else if (store.local() && code.loop().filter(this::doesNoWork).isPresent()) {
      return Grounds.open(
          Doubt.LOSS,
          site,
          "The loop is only seen to collect its records for the code after it, and a crash loses them.",
          "Process the records before their offsets are committed.");
    }
    return Grounds.assumed(
        site,
        "What is kept in memory here may be lost, and makes no redelivered record be skipped.");
  }

  private boolean doesNoWork(PollLoop loop) {
    return !code.has(event -> event.isWorkOrUnseenWork() && loop.holds(event, event.frame()));
  }

  private static Grounds notRolledBack(Site site) {
    return Grounds.open(
        Doubt.LOSS_AND_DUPLICATE,
        site,
        "The processing depends on state that is kept in memory, where an abort does not undo it and a crash loses it.",
        "Keep the state in Kafka, as a state store of Kafka Streams does.");
  }

  /**
   * A local variable lasts if it is declared outside the poll loop or outside a topology's lambda.
   */
  private boolean outlivesRecord(String local, Event use) {
    Optional<Site> repeated =
        code.loop().isPresent()
            ? code.loop().get().site()
            : functionAround(use).filter(any -> use.frame().isIn(FlowFact.class));
    return repeated.filter(range -> range.contains(use.site())).isPresent()
        && declarations(local, use).findAny().isPresent()
        && declarations(local, use).noneMatch(variable -> repeated.get().contains(variable.site()));
  }

  /** The body of a {@code forEach} runs within one call of the function around it. */
  private static Optional<Site> functionAround(Event use) {
    List<Expression> around = Syntax.expressionsAround(use.site(), use.frame());
    return around.stream()
        .filter(Expression.Lambda.class::isInstance)
        .filter(
            function ->
                around.stream()
                    .noneMatch(
                        it ->
                            it instanceof Expression.Call call
                                && Set.of("forEach", "ifPresent").contains(call.name())
                                && call.arguments().contains(function)))
        .map(Expression::site)
        .reduce((outer, inner) -> inner);
  }

  private static Stream<Variable> declarations(String name, Event use) {
    return Syntax.methodAround(use.site(), use.frame()).stream()
        .flatMap(method -> TreeWalk.find(Variable.class, method.declaration()))
        .filter(variable -> variable.name().equals(name));
  }

  private Stream<Expression> expressionsInFile(Site site) {
    Optional<Site> loop = code.loop().flatMap(PollLoop::site);
    return code.methods().stream()
        .map(MethodSymbol::declaration)
        .filter(method -> method.site().file().equals(site.file()))
        .flatMap(
            method ->
                method.body().stream()
                    .flatMap(body -> Syntax.expressionsIn(body).stream())
                    .filter(
                        each ->
                            loop.filter(method.site()::contains)
                                .filter(range -> !range.contains(each.site()))
                                .isEmpty()));
  }

  private boolean isReadBack(String variable, Site store) {
    return expressionsInFile(store)
        .filter(each -> Syntax.names(each, variable))
        .anyMatch(use -> !Syntax.startTogether(use.site(), store));
  }

  /** Returns each counter or running total that a call reads, itself or through a local. */
  private Stream<Site> totalsIn(Event send) {
    Set<String> read = new HashSet<>();
    Syntax.expressionsAround(send.site(), send.frame()).stream()
        .filter(each -> each.site().equals(send.site()))
        .forEach(call -> addNames(call, read));
    List.copyOf(read)
        .forEach(
            name ->
                declarations(name, send)
                    .flatMap(variable -> variable.initialiser().stream())
                    .forEach(value -> addNames(value, read)));
    return expressionsInFile(send.site())
        .filter(
            each ->
                accumulated(each)
                    .filter(name -> read.contains(name) && lasts(name, send))
                    .isPresent())
        .map(Expression::site);
  }

  private static void addNames(Expression code, Set<String> names) {
    Syntax.partsOf(code).forEach(part -> part.variableName().ifPresent(names::add));
  }

  private boolean lasts(String name, Event send) {
    return declarations(name, send).findAny().isPresent()
        ? outlivesRecord(name, send)
        : send.frame().type().fieldInScope(name).isPresent();
  }

  private static Optional<String> accumulated(Expression code) {
    if (code instanceof Expression.Assignment change) {
      return change
          .target()
          .variableName()
          .filter(
              name ->
                  !change.operator().equals("=")
                      || Syntax.partsOf(change.value()).stream()
                          .anyMatch(part -> Syntax.names(part, name)));
    } else if (code instanceof Expression.Unary step && step.assigns()) {
      return step.operand().variableName();
    }
    return code instanceof Expression.Call call && LibraryMethod.COUNTS.has(call.name())
        ? call.scope().flatMap(Expression::variableName)
        : Optional.empty();
  }
}
