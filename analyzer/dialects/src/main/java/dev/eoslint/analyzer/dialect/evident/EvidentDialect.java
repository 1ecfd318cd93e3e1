package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.query.UncalledMethods;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.spi.StatementScope;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Puts the calls between a begin and a commit, or beside a transactional send, into a transaction
 * even if the producer was not followed. It comes after all dialects that find transactions.
 */
public final class EvidentDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(module);
  }

  private static final class Session implements DialectSession {
    private final ModuleContext module;
    private final FactCollector facts;
    private final TopicSources topics;
    private final List<SpanRun> runs = new ArrayList<>();
    private final List<UnrunFunction> functions = new ArrayList<>();
    private final Map<Site, StatementScope> scopes = new HashMap<>();
    private final ProtocolHelpers helpers = new ProtocolHelpers();
    private Predicate<MethodSymbol> isOwn = method -> false;
    private Predicate<MethodSymbol> mayRun = method -> true;

    Session(ModuleContext module) {
      this.module = module;
      this.facts = module.facts();
      this.topics = new TopicSources(module);
    }

    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(topics);
    }

    @Override
    public Map<Site, StatementScope> statementScopes() {
      List<Span> spans = new Spans(module.project(), helpers).find();
      spans.forEach(span -> runs.add(new SpanRun(span, facts, this::isBegunElsewhere)));
      runs.forEach(run -> onStart(run.span().opener(), run::starts));
      runs.forEach(run ->
          run.span()
              .statements()
              .forEach(each -> scopes.merge(each.site(), run::around, StatementScope::or)));
      spans.forEach(span -> UnrunFunction.around(span).ifPresent(functions::add));
      functions.forEach(
          function -> function.watch((site, action) -> onStart(site, state -> action.run())));
      return scopes;
    }

    private void onStart(Site statement, Consumer<State> action) {
      scopes.merge(
          statement,
          (state, frame) -> {
            action.accept(state);
            return Optional.empty();
          },
          StatementScope::or);
    }

    private boolean isBegunElsewhere(Span span) {
      TypeSymbol type = span.method().owner();
      if (span.kind() != Span.Kind.BESIDE_SEND) {
        return helpers.beginBehind(span.call(), type).filter(this::hasRun).isPresent();
      }
      ProducerStep use = helpers.useBehind(span.call(), type).orElseThrow();
      Site site = use.call().site();
      List<ProducerCallFact> seen =
          facts.seen(ProducerCallFact.class).stream()
              .filter(call -> call.site().equals(site))
              .toList();
      boolean transactional =
          !use.call().name().equals(ProducerCall.Kind.SEND.method())
              || seen.stream()
                  .flatMap(call -> call.producer().stream())
                  .anyMatch(producer -> !producer.identities().isEmpty());
      // If the send is seen in a transaction, so is all else that belongs to it.
      return seen.stream()
              .flatMap(call -> call.before().stream())
              .noneMatch(ProducerState.InTransaction.class::isInstance)
          && facts.plainSends().stream().noneMatch(send -> send.site().equals(site))
          && helpers.leftOpen().stream()
              .filter(this::hasRun)
              .anyMatch(begin -> transactional || begin.sharesFieldWith(use));
    }

    private boolean hasRun(ProducerStep begin) {
      return runs.stream()
          .anyMatch(
              run -> run.isSwitchedOn() && run.span().call().site().equals(begin.call().site()));
    }

    @Override
    public void runUnreached(
        Interpreter interpreter, Predicate<SourceFile> own, Predicate<MethodSymbol> claimed) {
      isOwn =
          method ->
              interpreter.enteredMethods().contains(method)
                  || (!claimed.test(method) && method.owner().source().filter(own).isPresent());
      mayRun = interpreter::mayRun;
      // Code that knows its producer only by an interface of the project is no entry point.
      interpreter.runRemaining(
          runs.stream()
              .map(run -> run.span().method())
              .distinct()
              .filter(method ->
                  !interpreter.enteredMethods().contains(method)
                      && isOwn.test(method)
                      && !method.declaration().isPrivateHelper())
              .toList(),
          () -> facts.startExecution(Optional.empty()));
      functions.forEach(function -> function.runIfMissed(interpreter, facts));
    }

    @Override
    public void conclude() {
      topics.report();
      Set<Site> inPipelines =
          facts.pipelines().stream()
              .filter(PipelineFact::hasTransaction)
              .flatMap(each -> each.consumer().stream())
              .map(ClientFact::creation)
              .collect(Collectors.toSet());
      for (SpanRun run : runs) {
        Span span = run.span();
        if (isOwn.test(span.method())) {
          run.result(helpers.leavesOpen(span), () -> whyUnreached(span)).ifPresent(facts::see);
        }
        run.consumers().stream()
            .filter(consumer -> !inPipelines.contains(consumer.creation()))
            .forEach(consumer ->
                facts.see(
                    AssumedPipeline.class,
                    model ->
                        new AssumedPipeline(
                            model.consumer(consumer),
                            span.call().site(),
                            /* mayBeUnused= */ false)));
      }
    }

    private EvidentTransaction.Reach whyUnreached(Span span) {
      MethodSymbol method = span.method();
      if (facts.scopes().stream().anyMatch(scope -> scope.begin().equals(span.call().site()))) {
        return EvidentTransaction.Reach.RUN;
      } else if (!mayRun.test(method)) {
        return EvidentTransaction.Reach.SWITCHED_OFF;
      } else if (span.onlyUsesTemplate()) {
        return EvidentTransaction.Reach.ONLY_SENDS;
      }
      return method.declaration().isPrivateHelper() && UncalledMethods.isOne(method)
          ? EvidentTransaction.Reach.UNCALLED
          : EvidentTransaction.Reach.UNREACHED;
    }
  }
}
