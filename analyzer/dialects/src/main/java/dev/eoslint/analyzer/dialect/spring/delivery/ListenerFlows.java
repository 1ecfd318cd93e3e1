package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.delivery.CommitSettings.AckMode;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * States when the container of a listener commits offsets.
 *
 * <p>Source: {@code KafkaMessageListenerContainer}.
 */
public final class ListenerFlows implements CallObserver {

  private final FactCollector facts;
  private final SpringBeans beans;

  ListenerFlows(FactCollector facts, SpringBeans beans) {
    this.beans = beans;
    this.facts = facts;
  }

  @Override
  public void observe(Invocation call) {
    Optional<FlowFact> flow = facts.flows().running();
    if (flow.isPresent() && SpringTypes.isTemplate(call.typeName())) {
      flow.get().note(ofTemplate(call));
    }
  }

  private static Grounds ofTemplate(Invocation call) {
    if (call.method().equals("execute")) {
      return Grounds.open(
          Doubt.LOSS_AND_DUPLICATE,
          call.site(),
          "What this callback does with the producer is not followed.",
          "Send with the template itself.");
    }
    return call.method().startsWith("send") ? ofSend(call) : Grounds.NONE;
  }

  /** Returns the doubts that the proxies around a send raise about its transaction. */
  public static Grounds ofSend(Invocation call) {
    Transactions around = Transactions.around(call.frame());
    if (around.kafka().isEmpty()) {
      return Grounds.NONE;
    }
    return Grounds.all(
        call.frame().entered().stream()
            .flatMap(method -> ProxyAnnotations.transactional(method).stream())
            .filter(annotation -> ProxyAnnotations.propagation(annotation).equals("REQUIRES_NEW"))
            .filter(annotation ->
                around
                    .database()
                    .filter(database -> database.site().equals(annotation.site()))
                    .isEmpty())
            .map(annotation ->
                Grounds.open(
                    Doubt.DUPLICATE,
                    annotation.site(),
                    "REQUIRES_NEW may commit this output apart from the offsets.",
                    "Send in the container's transaction.")));
  }

  /** States what is known before the listener runs. */
  void stateAspects(FlowFact flow) {
    Site entry = flow.entry();
    if (beans.mentions("ProceedingJoinPoint")) {
      flow.assumes(
          entry, "No aspect skips a call of the listener, repeats it or ends its failure.");
    }
  }

  /** States when offsets are committed, which depends on where the listener acknowledges. */
  static void stateCommit(
      FlowFact flow, ListenerContainer container, Optional<AckMode> mode, Trace trace) {
    Site entry = container.annotation().site();
    Delivery delivery = trace.delivery().orElseThrow();
    List<TracedStep> acknowledgments = trace.steps(Operation.Basic.ACKNOWLEDGE).toList();
    trace
        .steps(step ->
            step.is(Operation.Basic.REPOSITION)
                && !step.frame().handlesException()
                && container.transactional())
        .forEach(step ->
            flow.leavesOpen(
                step.site(),
                "The listener commits or seeks on its own.",
                "Leave the offsets to the container."));
    if (delivery.proxyFork().isPresent() && delivery.commit() == Delivery.Commit.ON_RETURN) {
      flow.state(
          Claim.Commit.REGARDLESS_OF_PROCESSING,
          delivery.proxyFork().get(),
          "With @Async, the container commits while the listener runs.");
    } else if (container.transactional()) {
      flow.state(
          Claim.Commit.IN_TRANSACTION,
          entry,
          "The container commits the offsets in its Kafka transaction.");
      if (!container.batches()) {
        flow.transactsPerRecord(entry);
      }
      flow.note(ofTransaction(container, mode, acknowledgments));
    } else if (delivery.commit() == Delivery.Commit.ON_RETURN || delivery.awaitsResult()) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          mode.flatMap(AckMode::setting).orElse(entry),
          "The container commits after the listener has returned.");
    } else if (acknowledgments.isEmpty()) {
      flow.leavesOpen(
          entry,
          "The container waits for an acknowledgment, but none was found in the listener.",
          "Call acknowledge() after the record is processed.",
          "ack-mode-mismatch");
    } else {
      stateAcknowledged(flow, delivery, acknowledgments.get(0), trace);
    }
  }

  private static void stateAcknowledged(
      FlowFact flow, Delivery delivery, TracedStep first, Trace trace) {
    boolean comesFirst =
        first.isSynchronous()
            && first.frame().conditions().isEmpty()
            && trace.has(TracedStep::isWork)
            && trace.steps(TracedStep::isWork).allMatch(work -> work.follows(first));
    if (comesFirst && delivery.commit() == Delivery.Commit.IMMEDIATELY) {
      flow.state(
          Claim.Commit.BEFORE_PROCESSING,
          first.site(),
          "The listener commits the offset before it processes the record.");
      flow.assumes(
          first.site(),
          "The listener does not throw once its work is done, which would make the error handler repeat it.");
    } else {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          first.site(),
          "The container commits what the listener acknowledges.");
    }
  }

  private static Grounds ofTransaction(
      ListenerContainer container, Optional<AckMode> mode, List<TracedStep> acknowledgments) {
    Site entry = container.annotation().site();
    if (container.returnsFuture()) {
      return Grounds.broken(
          Harm.LOSS,
          entry,
          "The transaction commits when the listener returns, before its future completes.");
    } else if (container.retryableTopic().isPresent()
        || container.annotation().member("containerPostProcessor").isPresent()) {
      return Grounds.open(
          Doubt.DUPLICATE,
          entry,
          "Retry topics or a post-processor change the transactional container.",
          "Review that a failed attempt sends nothing, or retry by rollback with a DefaultAfterRollbackProcessor that keeps dead letters.");
    } else if (mode.isEmpty()) {
      return Grounds.open(
          Grounds.GapKind.UNKNOWN_SETTING,
          Doubt.DUPLICATE,
          entry,
          "The acknowledgment mode is not known or differs between profiles.",
          "Set one ack mode in the sources.");
    } else if (mode.get().isImmediate() && acknowledgments.isEmpty()) {
      return Grounds.broken(
          Harm.DUPLICATE,
          mode.get().setting().orElse(entry),
          "With MANUAL_IMMEDIATE and no acknowledgment, the transaction commits no offset.");
    } else if (mode.get().isImmediate()
        && acknowledgments.stream().noneMatch(ListenerFlows::isOnEveryPath)) {
      return Grounds.open(
          Doubt.DUPLICATE,
          entry,
          "With MANUAL_IMMEDIATE, a path without an acknowledgment commits output but no offset.",
          "Acknowledge on every path.");
    }
    return Grounds.NONE;
  }

  /** A frame knows the conditions around a call, but not those under which its callers return. */
  private static boolean isOnEveryPath(TracedStep ack) {
    return ack.isSynchronous()
        && ack.frame().conditions().isEmpty()
        && CallStack.before(ack.site(), ack.frame())
            .allMatch(
                earlier -> TreeWalk.find(Statement.Return.class, earlier).findAny().isEmpty());
  }
}
