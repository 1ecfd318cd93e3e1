package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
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
            .map(event ->
                Grounds.open(
                    Doubt.LOSS_AND_DUPLICATE,
                    event.site(),
                    "Record data goes into a queue in memory, and what takes it from there is not followed.",
                    "Process the record on the thread that gets it."));
    Stream<Grounds> collections =
        code.events(event -> true)
            .flatMap(event ->
                event
                    .as(Event.Remembers.class)
                    .filter(store -> lasts(store.variable(), event))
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
    } else if (store.variable() instanceof LocalSymbol
        && code.loop().filter(this::doesNoWork).isPresent()) {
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
   * Returns whether a variable outlives the record: a field, or a local outside the poll loop or a
   * topology's lambda.
   */
  private boolean lasts(VariableSymbol variable, Event use) {
    return !(variable instanceof LocalSymbol local)
        || (local.index() < 0
            && (code.loop().isPresent()
                    ? code.loop().get().site()
                    : functionAround(use).filter(any -> use.frame().isIn(FlowFact.class)))
                .filter(repeated ->
                    repeated.contains(use.site()) && !repeated.contains(local.declaration().site()))
                .isPresent());
  }

  /** The body of a {@code forEach} runs within one call of the function around it. */
  private static Optional<Site> functionAround(Event use) {
    List<Expression> around = Syntax.expressionsAround(use.site(), use.frame());
    return around.stream()
        .filter(Expression.Lambda.class::isInstance)
        .filter(function ->
            around.stream()
                .noneMatch(it ->
                    it instanceof Expression.Call call
                        && Set.of("forEach", "ifPresent").contains(call.name())
                        && call.arguments().contains(function)))
        .map(Expression::site)
        .reduce((outer, inner) -> inner);
  }

  private Stream<TypedExpression> expressionsInFile(Site site) {
    Optional<Site> loop = code.loop().flatMap(PollLoop::site);
    return code.methods().stream()
        .filter(method -> method.declaration().site().file().equals(site.file()))
        .flatMap(method ->
            method
                .partsOf(Expression.class)
                .filter(each ->
                    loop.filter(method.declaration().site()::contains).stream()
                        .allMatch(range -> range.contains(each.expression().site()))));
  }

  private boolean isReadBack(VariableSymbol variable, Site store) {
    return expressionsInFile(store)
        .anyMatch(use ->
            use.names(variable.declaration())
                && !Syntax.startTogether(use.expression().site(), store));
  }

  /** Returns each counter or running total that a call reads, itself or through a local. */
  private Stream<Site> totalsIn(Event send) {
    List<VariableSymbol> read =
        Syntax.expressionsAround(send.site(), send.frame()).stream()
            .filter(each -> each.site().equals(send.site()))
            .flatMap(call -> variablesIn(Syntax.typed(call, send.frame())))
            .flatMap(variable ->
                Stream.concat(
                    Stream.of(variable),
                    variable.initializer().filter(any -> variable instanceof LocalSymbol).stream()
                        .flatMap(MemoryState::variablesIn)))
            .filter(variable -> lasts(variable, send))
            .toList();
    return expressionsInFile(send.site())
        .filter(each -> read.stream().anyMatch(total -> accumulates(each, total)))
        .map(each -> each.expression().site());
  }

  private static Stream<VariableSymbol> variablesIn(TypedExpression code) {
    return Syntax.partsOf(code.expression()).stream()
        .filter(part -> part.variableName().isPresent())
        .flatMap(part -> code.part(part).variable().stream());
  }

  private static boolean accumulates(TypedExpression code, VariableSymbol total) {
    Expression change = code.expression();
    return (change instanceof Expression.Call call && LibraryMethod.COUNTS.has(call.name())
                ? code.receiver()
                : code.assigned())
            .filter(target ->
                target.expression().variableName().isPresent() && target.names(total.declaration()))
            .isPresent()
        && (!(change instanceof Expression.Assignment plain && plain.operator().equals("="))
            || variablesIn(code.part(plain.value())).anyMatch(total::equals));
  }
}
