package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ContainerFact;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/** Executes the listeners as Micronaut would call them. */
record Listeners(
    ModuleContext module,
    FactCollector facts,
    ListenerCalls calls,
    ClientSemantics clients,
    ListenerConsumers consumers,
    Replies replies) {

  void run(Interpreter interpreter) {
    for (TypeSymbol type : Annotated.typesMentioning(MicronautTypes.LISTENER, module.project())) {
      List<Listener> listeners = Listener.of(type);
      listeners.forEach(listener -> run(listener, interpreter));
      if (listeners.isEmpty() && passesAnnotationOn(type)) {
        Members.of(MicronautTypes.LISTENER, type.declaration().annotations(), type)
            .ifPresent(annotation -> facts.addGap(withoutMethods(annotation, type)));
      }
    }
  }

  private static boolean passesAnnotationOn(TypeSymbol type) {
    return !type.isConcreteClass();
  }

  private static CoverageGap withoutMethods(Members annotation, TypeSymbol type) {
    return new CoverageGap(
        annotation.site(),
        CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
        "The listeners that get their @KafkaListener from '%s' were not checked."
            .formatted(type.displayName()),
        "Put @KafkaListener on the class that declares the listener methods, or review them manually.");
  }

  private void run(Listener listener, Interpreter interpreter) {
    Execution at = calls.start(listener.method(), interpreter);
    ClientFact consumer = consumers.of(listener, at);
    facts.addConsumer(consumer);
    FlowFact flow =
        facts
            .flows()
            .listener(listener.entry(), listener.method(), Framework.MICRONAUT_KAFKA.displayName());
    flow.readBy(consumer);
    listener
        .severalThreads(module.configurations().springEnvironment(), at)
        .ifPresent(threads -> clients.runsOnSeveralThreads(listener.method(), threads));
    Frame.EnclosingScope scope = scope(listener, consumer, flow, at);
    ErrorStrategy errors =
        ErrorStrategy.of(
            listener, module, ListenerConsumers.pollsOneRecord(consumer).orElse(false), at);
    facts.trace().deliveredBy(delivery(listener, errors, at));
    boolean replays = listener.annotation().isTrue("uniqueGroupId", at);
    ListenerClaims claims = new ListenerClaims(listener, flow, listener.isTransactional(at));
    interpreter.runRoot(listener.method(), List.of(scope));
    boolean acknowledges = facts.trace().has(Operation.Basic.ACKNOWLEDGE);
    claims.stateCommit(consumer, acknowledges);
    claims.stateFailure(errors);
    if (!replays && neverCommits(listener, consumer)) {
      facts.addHazard(neverCommitted(listener));
    }
  }

  private Frame.EnclosingScope scope(
      Listener listener, ClientFact consumer, FlowFact flow, Execution at) {
    PipelineFact pipeline = new PipelineFact(listener.entry(), Optional.of(consumer), List.of());
    facts.addPipeline(pipeline);
    if (listener.isTransactional(at)) {
      ScopeFact transaction = replies.inTransaction(listener, consumer, flow, at);
      pipeline.addTransaction(transaction, false);
      return transaction;
    }
    listener.sendTo().ifPresent(sendTo -> replies.withoutTransaction(listener, sendTo, flow, at));
    if (!listener.controlsConsumer()) {
      pipeline.drivenBy(
          ContainerFact.committingOutside(
              "The listener's offset is not part of this transaction: a @KafkaClient commits on its own.",
              "Return " + MicronautWording.SEND_TO_TRANSACTION));
    }
    return pipeline;
  }

  private Delivery delivery(Listener listener, ErrorStrategy errors, Execution at) {
    // Who keeps all defaults has not asked for a guarantee.
    FailureHandler means =
        listener.offsetStrategy().equals(Listener.AUTO)
                || errors.outcome() == ErrorStrategy.Outcome.RETRIES_THEN_SKIPS
            ? FailureHandler.NO_RECOVERER
            : FailureHandler.LOGGING_HANDLER;
    Optional<Explanation> loss = errors.explanation();
    boolean transactional = listener.isTransactional(at);
    if (transactional) {
      // The result is work that can be lost, whatever else the method does.
      loss.ifPresent(words ->
          facts.addHazard(
              EvidentHarms.skipped(
                  errors.site(), means, listener.method().declaration().nameSite(), words)));
    }
    return new Delivery(
        listener.entry(),
        transactional,
        listener.offsetStrategy().equals(Listener.DISABLED)
            ? Delivery.Commit.IMMEDIATELY
            : Delivery.Commit.ON_RETURN,
        /* ordersAcknowledgments= */ false,
        MicronautTypes.isReactive(listener.method().returnType()),
        MicronautBeans.async(listener.method()),
        loss.filter(words -> !transactional)
            .map(words -> new Delivery.ErrorHandler(errors.site(), means, true)),
        Optional.empty(),
        loss.map(words -> MicronautWording.GENERAL.with(Mistake.DROPPED_RECORD, words))
            .orElse(MicronautWording.GENERAL));
  }

  /** A listener without lasting work may rebuild its state from the topic at each start. */
  private boolean neverCommits(Listener listener, ClientFact consumer) {
    return listener.offsetStrategy().equals(Listener.DISABLED)
        && !listener.controlsConsumer()
        && consumer.configs().stream()
            .allMatch(config -> config.complete() && !config.mentions("enable.auto.commit"))
        && (!listener.takesAcknowledgement() || module.project().filesContaining("ack").isEmpty())
        && facts.trace().has(step -> step.isWork() && !step.frame().isIn(Frame.Background.class));
  }

  private static DeliveryHazard neverCommitted(Listener listener) {
    return new DeliveryHazard.AcknowledgmentMismatch(
        listener.entry(),
        Listener.DISABLED,
        true,
        Optional.of(listener.siteOf("offsetStrategy")),
        true,
        Explanation.of(
            "Listener never commits its offsets: the offset strategy is DISABLED.",
            "After a restart or rebalance, it processes all records again or skips to the end of the topic.",
            "Take an Acknowledgement parameter and call ack() when the record has been processed."));
  }
}
