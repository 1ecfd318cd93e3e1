package dev.eoslint.analyzer.dialect.handler;

import static dev.eoslint.analyzer.model.CoverageGap.Kind.UNREACHED_CODE;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.ListenerInCode;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs code that takes records, and that no known pipeline runs, as the listener of a container
 * that commits on return. That is an assumption, so its verdict is never a guarantee.
 */
public final class HandlerDialect implements Dialect {

  private static final List<String> CONSUMER_SETTINGS =
      List.of("GROUP_ID_CONFIG", "VALUE_DESERIALIZER_CLASS_CONFIG");
  private static final String REVIEW =
      "Review when that consumer commits offsets, and what it does with a failed record.";

  private static final JavaType RECORD =
      JavaType.library("org.apache.kafka.clients.consumer.ConsumerRecord");

  @Override
  public Triggers triggers() {
    Stream<String> imports = HandlerTypes.MESSAGE_HANDLERS.stream().map(name -> name + ";");
    List<String> words =
        Stream.concat(Stream.of(".kafka.", ".Kafka", HandlerTypes.PARALLEL_CONSUMER), imports)
            .toList();
    return new Triggers(List.of(), words, List.of(), List.of());
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(module);
  }

  private static final class Session implements DialectSession {

    private final JavaProject project;
    private final FactCollector facts;
    private final ListenerCalls calls;
    private final List<FlowFact> flows = new ArrayList<>();

    Session(ModuleContext module) {
      this.project = module.project();
      this.facts = module.facts();
      this.calls = new ListenerCalls(facts);
    }

    @Override
    public List<FrameworkModel> frameworks() {
      return List.of(calls);
    }

    @Override
    public void runUnreached(
        Interpreter interpreter, Predicate<SourceFile> own, Predicate<MethodSymbol> claimed) {
      List<MethodSymbol> methods =
          project.mattering().stream()
              .filter(own.and(this::importsRecordsOrHandlers))
              .flatMap(file -> project.typesIn(file).stream())
              .flatMap(Handlers::methodsOf)
              .filter(claimed.negate())
              .toList();
      List<Handler> handlers = new ArrayList<>(Handlers.in(methods, interpreter::hasWatched));
      handlers.addAll(handlers.stream().flatMap(it -> Handlers.passedTo(it, own)).toList());
      for (Handler handler : handlers) {
        if (!interpreter.hasWatched(handler.code())) {
          run(handler, interpreter);
        }
      }
      if (facts.consumers().isEmpty() && flows.isEmpty()) {
        project.matteringContaining(CONSUMER_SETTINGS).stream()
            .filter(own)
            .forEach(this::reportHiddenConsumer);
      }
    }

    private void reportHiddenConsumer(SourceFile file) {
      String reason = "This file configures a consumer for %s, whose records were not followed.";
      project.frontend().declarations(file).imports().stream()
          .filter(each -> Guess.CONSUMER_LIBRARY_TYPE.matches(each.name()))
          .filter(each ->
              !each.isStatic() && project.sources().javaFilesNamed(each.simpleName()).isEmpty())
          .map(each -> JavaType.library(each.name()))
          .filter(HandlerTypes::isOfKafkaLibrary)
          .limit(1)
          .map(type ->
              new CoverageGap(
                  Site.startOf(file.path()), UNREACHED_CODE, reason.formatted(type), REVIEW))
          .forEach(facts::addGap);
    }

    /** Spares the parsing of files that only share a package with Kafka code. */
    private boolean importsRecordsOrHandlers(SourceFile file) {
      String user = project.frontend().declarations(file).packageName();
      return project.frontend().declarations(file).imports().stream()
          .filter(each ->
              HandlerTypes.isAboutKafka(each.name())
                  ? each.onDemand()
                      || !each.name().startsWith("org.apache.kafka.")
                      || Guess.HANDLER_IMPORT.matches(each.name())
                  : HandlerTypes.isCompanyHandler(each.name(), user) && usesKafka())
          .anyMatch(each ->
              project.sources().javaFilesNamed(each.simpleName()).stream()
                  .allMatch(SourceFile::isInLibrary));
    }

    private boolean usesKafka() {
      return project.mattering().stream()
          .flatMap(file -> project.frontend().declarations(file).imports().stream())
          .anyMatch(each -> HandlerTypes.isAboutKafka(each.name()));
    }

    private void run(Handler handler, Interpreter interpreter) {
      MethodSymbol method = handler.method();
      Site entry = handler.entry();
      if (handler.function().isEmpty()) {
        // A method that first runs while its bean starts up would not run again as a root.
        Execution at = calls.start(method, interpreter);
        at.engine().singleton(method.owner(), at.state());
      }
      facts.startExecution(Optional.empty());
      FlowFact flow = facts.flows().listener(entry, method, "unknown");
      flow.reaches(handler.code());

      flow.state(Claim.Failure.REDELIVERED, entry, "A failed record is assumed to come again.");
      flow.note(assumption(entry));
      flows.add(flow);
      Optional<ListenerInCode> registered = containerOf(handler);
      facts
          .trace()
          .deliveredBy(
              delivery(handler, registered.filter(ListenerInCode::transactional).isPresent()));
      List<Frame.EnclosingScope> scopes = List.of(scope(flow, registered));
      if (handler.function().isEmpty()) {
        interpreter.runRoot(method, scopes);
      } else {
        Frame frame = FunctionRoots.frameIn(method.owner(), Optional.of(method), scopes);
        new FunctionRoots(interpreter)
            .run(
                method,
                scopes,
                (state, engine) ->
                    engine.run(
                        FunctionRoots.closure(
                            handler.function().orElseThrow(),
                            method,
                            handler.locals(),
                            state,
                            engine),
                        arguments(handler, state),
                        state,
                        frame,
                        Engine.Timing.IN_PLACE));
      }
    }

    /** Of several executions that build the container, one that knows all its settings counts. */
    private Optional<ListenerInCode> containerOf(Handler handler) {
      return facts.containers().listeners().stream()
          .filter(listener -> listener.code().contains(handler.code()))
          .min(Comparator.comparing(listener -> !listener.consumer().isComplete()));
    }

    private Frame.EnclosingScope scope(FlowFact flow, Optional<ListenerInCode> registered) {
      PipelineFact pipeline =
          new PipelineFact(flow.entry(), registered.map(ListenerInCode::consumer), List.of());
      facts.addPipeline(pipeline);
      registered.ifPresent(listener -> {
        flow.readBy(listener.consumer());
        flow.reaches(listener.container());
      });
      Optional<ScopeFact> transaction =
          registered
              .filter(ListenerInCode::transactional)
              .map(listener ->
                  new ScopeFact(
                      flow.entry(),
                      TransactionScope.Kind.LISTENER_CONTAINER,
                      List.of(),
                      listener.producer()));
      if (transaction.isEmpty()) {
        flow.state(
            Claim.Commit.AFTER_PROCESSING,
            flow.entry(),
            "Offsets are assumed to follow the handler.");
        return pipeline;
      }
      flow.state(
          Claim.Commit.IN_TRANSACTION,
          flow.entry(),
          "The container commits the offsets in its Kafka transaction.");
      facts.addScope(transaction.get());
      pipeline.addTransaction(transaction.get(), /* wholePolls= */ false);
      return transaction.get();
    }

    /**
     * Code that does no work only looked like a handler. A sender that a handler calls was run on
     * its own before, and is no second pipeline.
     */
    @Override
    public void conclude() {
      for (FlowFact flow : flows) {
        List<Site> sends = sendsOf(flow);
        if (sends.isEmpty()
            && flow.consumer().isEmpty()
            && flow.effects().isEmpty()
            && flow.unseenWork().gaps().isEmpty()
            && flow.grounds().weaknesses().isEmpty()
            && flow.grounds().gaps().equals(assumption(flow.entry()).gaps())) {
          facts.flows().withdraw(flow);
        }
        facts.flows().all().stream()
            .filter(other -> other.origin().kind() == Flow.Kind.PRODUCER)
            .filter(other -> flow.reached().contains(other.origin().declaration()))
            .filter(other -> sends.containsAll(sendsOf(other)))
            .forEach(facts.flows()::withdraw);
      }
    }
  }

  private static List<Site> sendsOf(FlowFact flow) {
    return flow.outputs().stream().map(FlowFact.Output::site).toList();
  }

  private static Grounds assumption(Site entry) {
    return Grounds.assumed(entry, "The offset of a record is committed after this code has run.")
        .and(
            Grounds.open(
                Grounds.GapKind.UNKNOWN_CONSUMER,
                Grounds.Doubt.LOSS_AND_DUPLICATE,
                entry,
                "This code receives records, but eoslint could not find the consumer that calls it.",
                REVIEW));
  }

  private static Delivery delivery(Handler handler, boolean transactional) {
    List<Variable> parameters = handler.parameters();
    boolean acknowledges =
        parameters.stream()
            .anyMatch(it ->
                Guess.ACKNOWLEDGMENT_TYPE.matches(it.type().simpleName())
                    || Guess.ACKNOWLEDGMENT_PARAMETER.matches(it.name()));
    return new Delivery(
        handler.entry(),
        transactional,
        acknowledges && !transactional
            ? Delivery.Commit.ON_ACKNOWLEDGMENT
            : Delivery.Commit.ON_RETURN,
        /* ordersAcknowledgments= */ false,
        /* awaitsResult= */ handler.function().isEmpty()
            && !handler.method().declaration().returnType().name().equals("void"),
        Optional.empty(),
        Optional.empty(),
        Optional.of(RECORD)
            .filter(any -> parameters.stream().anyMatch(it -> HandlerTypes.isBatch(it.type()))),
        Wording.NEUTRAL);
  }

  private static List<AbstractValue> arguments(Handler handler, State state) {
    return Collections.nCopies(
        Math.max(1, handler.parameters().size()), ListenerCalls.received(Optional.empty(), state));
  }
}
