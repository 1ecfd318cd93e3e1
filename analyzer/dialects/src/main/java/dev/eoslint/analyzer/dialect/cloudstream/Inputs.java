package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.AckMode;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.BindingView;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ContainerFact;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Calls the listeners of input bindings as their containers would.
 *
 * <p>Source: {@code KafkaMessageChannelBinder.createConsumerEndpoint}.
 */
record Inputs(
    FactCollector facts,
    Binders binders,
    BinderClients clients,
    ListenerCalls calls,
    FailureHandling failures) {
  private static final String MANAGER = "consumer.transaction-manager";

  /**
   * The code that receives the records of a binding.
   *
   * @param entry the place that reports name
   * @param payload the type of its argument, if it is written
   */
  record Listener(MethodSymbol method, Site entry, Optional<JavaType> payload) {
    boolean isReactive() {
      return payload.filter(FunctionBean::isPublisher).isPresent();
    }
  }

  /** The call of a listener, inside what its container holds open. */
  @FunctionalInterface
  interface Call {
    void run(Frame.EnclosingScope scope);
  }

  void run(Binding all, Listener listener, Interpreter interpreter, Call call) {
    // A container that is transactional in some profiles is judged in those.
    Binding input = all.where(Inputs::isTransactional).orElse(all);
    boolean transactional = input.always(Inputs::isTransactional);
    boolean reactive = listener.isReactive();
    Site entry = listener.entry();
    Execution at = calls.start(listener.method(), interpreter);
    FailureHandling.Outcome failure =
        failures.of(input, entry, transactional, new FunctionRoots(interpreter), at);
    facts.startExecution(Optional.empty());
    ClientFact consumer =
        clients.consumer(
            input, reactive ? BinderClients.Role.REACTIVE_INPUT : BinderClients.Role.INPUT, entry);
    FlowFact flow =
        facts
            .flows()
            .listener(entry, listener.method(), Framework.SPRING_CLOUD_STREAM.displayName());
    flow.readBy(consumer);
    if (binders.isAssumed(input)) {
      flow.assumes(entry, "The deployment chooses Kafka among the application's binders.");
    }
    Optional<AckMode> mode = AckMode.of(input, binders);
    Trace trace = facts.trace();
    trace.deliveredBy(delivery(input, listener, mode, failure));
    if (!reactive && !transactional && failures.dropsByDefault(input, entry, failure)) {
      trace.handling().dropsByDefault(entry, failure.wording().of(Wording.Mistake.DROPPED_RECORD));
    }
    Frame.EnclosingScope scope = open(input, consumer, entry, transactional);
    if (scope instanceof ScopeFact transaction && !reactive && takesSingleRecords(input)) {
      transaction.markBegunForEachRecord();
    }
    call.run(scope);

    InputJudgement judgement =
        new InputJudgement(binders, input, listener, trace, mode, transactional);
    judgement.hazards(consumer).forEach(facts::addHazard);
    judgement.state(flow, consumer, input.equals(all));
    failure
        .claim()
        .filter(claim -> !reactive)
        .ifPresent(claim -> flow.state(claim.fact(), claim.site(), claim.text()));
  }

  /**
   * Adds the pipeline of a listener whose code is not seen, and returns the scope of its output.
   */
  Frame.EnclosingScope addUnseen(Binding all, FlowFact flow) {
    Site entry = flow.entry();
    Binding input = all.where(Inputs::isTransactional).orElse(all);
    ClientFact consumer = clients.consumer(input, BinderClients.Role.INPUT, entry);
    flow.readBy(consumer);
    return open(input, consumer, entry, input.always(Inputs::isTransactional));
  }

  private static boolean isTransactional(BindingView view) {
    return view.transactionIdPrefix().isPresent() || view.kafka(MANAGER).isPresent();
  }

  static boolean takesBatches(Binding input) {
    return input.always(view -> BindingView.is(view.common("consumer.batch-mode"), "true"));
  }

  private static boolean takesSingleRecords(Binding input) {
    return input.always(view ->
        view.common("consumer.batch-mode").isEmpty()
            || BindingView.is(view.common("consumer.batch-mode"), "false"));
  }

  private Frame.EnclosingScope open(
      Binding input, ClientFact consumer, Site entry, boolean transactional) {
    PipelineFact pipeline = new PipelineFact(entry, Optional.of(consumer), List.of());
    facts.addPipeline(pipeline);
    if (!transactional) {
      if (binders.isComplete() && !binders.code().mentions("ListenerContainerCustomizer")) {
        pipeline.drivenBy(
            new ContainerFact(
                Optional.empty(),
                Optional.empty(),
                CloudStreamWording.makeTransactional(clients.listenerIds())));
      }
      return pipeline;
    }
    Optional<ClientFact> producer =
        input.any(view -> view.kafka(MANAGER)).isPresent()
            ? Optional.empty()
            : Optional.of(clients.producerOfContainer(input, entry, takesBatches(input)));
    ScopeFact transaction =
        new ScopeFact(entry, TransactionScope.Kind.LISTENER_CONTAINER, List.of(), producer);
    facts.addScope(transaction);
    pipeline.addTransaction(transaction, takesBatches(input));
    return transaction;
  }

  private Delivery delivery(
      Binding input, Listener listener, Optional<AckMode> mode, FailureHandling.Outcome failure) {
    boolean transactional = input.always(Inputs::isTransactional);
    return new Delivery(
        listener.entry(),
        transactional,
        commit(mode, transactional),
        !binders.isComplete()
            || binders.code().mentions("setAsyncAcks")
            || input
                .any(view -> view.binder().find("spring.kafka.listener.async-acks"))
                .isPresent(),
        listener.isReactive(),
        ProxyAnnotations.async(listener.method()).map(MergedAnnotation::site),
        failure.handler().filter(handler -> !listener.isReactive()),
        listener.payload().filter(list -> takesBatches(input)).flatMap(JavaType::elementType),
        failure.wording());
  }

  /** Where the mode is not known, code that acknowledges shows that it is a manual one. */
  private Delivery.Commit commit(Optional<AckMode> mode, boolean transactional) {
    if (mode.filter(AckMode::isImmediate).isPresent()) {
      return Delivery.Commit.IMMEDIATELY;
    }
    boolean manual =
        mode.map(AckMode::isManual).orElseGet(() -> binders.code().mentions("Acknowledgment"));
    return manual && !transactional ? Delivery.Commit.ON_ACKNOWLEDGMENT : Delivery.Commit.ON_RETURN;
  }
}
