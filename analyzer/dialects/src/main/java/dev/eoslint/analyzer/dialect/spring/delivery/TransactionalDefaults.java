package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.ContainerCustomizers;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault;
import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault.Behavior;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the three defaults of a transactional listener container that undo exactly-once: it drops a
 * record after ten attempts, skips the records of a fenced transaction, and does not commit the
 * offset of a dead letter.
 *
 * <p>Source: {@code KafkaMessageListenerContainer.invokeRecordListenerInTx} and {@code
 * DefaultAfterRollbackProcessor.process}.
 */
final class TransactionalDefaults {

  private static final String STOP_SETTER = "setStopContainerWhenFenced";
  private static final String STOP = "getContainerProperties()." + STOP_SETTER + "(true)";
  private static final String RESTART = ", and restart the service when its container stops.";
  private static final String CUSTOMIZER =
      """
      @Bean
      ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>>
          stopWhenFenced() {
        return container -> container.getContainerProperties().setStopContainerWhenFenced(true);
      }\
      """;

  private record Found(
      Behavior behavior,
      Site site,
      ListenerContainer container,
      FlowFact flow,
      Trace trace,
      RecoveryFixes advice) {}

  private final FactCollector facts;
  private final SpringBeans beans;
  private final FailurePaths failures;
  private final ContainerCustomizers customizers;
  private final List<Found> found = new ArrayList<>();
  private boolean anyFactorySetsStop;

  TransactionalDefaults(
      FactCollector facts,
      SpringBeans beans,
      FailurePaths failures,
      ContainerCustomizers customizers) {
    this.facts = facts;
    this.beans = beans;
    this.failures = failures;
    this.customizers = customizers;
  }

  /**
   * Looks at the container of a listener that is about to run.
   *
   * @param drop how it drops a record, if nothing in view or out of it handles some failures
   */
  void inspect(
      ListenerContainer container,
      ErrorHandlers.Found handlers,
      Optional<Behavior> drop,
      FlowFact flow,
      RecoveryFixes advice,
      Execution at) {
    var stops = at.attribute(container.factory(), ErrorHandlerSemantics.STOPS_WHEN_FENCED);
    anyFactorySetsStop |= stops.isPresent();
    if (!container.transactional()) {
      return;
    }
    Site factory = container.ownFactory(at).orElse(container.annotation().site());
    if (drop.isPresent() && !FailurePaths.neverRecovers(container, handlers, at)) {
      found.add(new Found(drop.get(), factory, container, flow, facts.trace(), advice));
    }
    if (failures.canStopWhenFenced() && stops.filter(value -> !value.isKnown(false)).isEmpty()) {
      found.add(
          new Found(
              Behavior.SKIPS_FENCED_RECORDS, factory, container, flow, facts.trace(), advice));
    }
    handlers
        .library(at)
        .filter(handler -> !container.batches() && leavesOffsetOfDeadLetter(handler))
        .flatMap(LibraryObject::creation)
        .ifPresent(site ->
            found.add(
                new Found(
                    Behavior.LEAVES_RECOVERED_OFFSET,
                    site,
                    container,
                    flow,
                    facts.trace(),
                    advice)));
  }

  private static boolean leavesOffsetOfDeadLetter(LibraryObject handler) {
    return handler.type().is(ErrorHandlerSemantics.PROCESSOR)
        && handler.attribute(ErrorHandlerSemantics.ONLY_LOGS).isEmpty()
        && !BackOffs.of(handler).endless()
        && handler
            .attribute(ErrorHandlerSemantics.COMMITS_RECOVERED)
            .filter(value -> !value.isKnown(false))
            .isEmpty();
  }

  /** Reports them once all listeners have run. */
  void finish() {
    for (Found each : found) {
      boolean works = each.trace().events().stream().anyMatch(Event::isWorkOrUnseenWork);
      if (works && !isMendedElsewhere(each)) {
        facts.addHazard(
            new ContainerDefault(
                each.site(),
                each.behavior(),
                each.container().annotation().site(),
                each.container().complete(),
                explanation(each)));
        each.flow().note(assumption(each.behavior(), each.site()));
      }
    }
  }

  /** Returns whether code other than the container's setup may make up for the default. */
  private boolean isMendedElsewhere(Found each) {
    return switch (each.behavior()) {
      case DROPS_AFTER_RETRIES, DROPS_AFTER_ROLLBACKS -> false;
      case SKIPS_FENCED_RECORDS -> mayGetStopLater(each.container());
      case LEAVES_RECOVERED_OFFSET -> new RecovererOffsets(facts).areSentBy(each.site());
    };
  }

  /**
   * A post-processor or start-up code can set it on containers that already exist. A customizer
   * that Boot ignores cannot, unless code out of view gives it to the factory.
   */
  private boolean mayGetStopLater(ListenerContainer container) {
    return !anyFactorySetsStop
        && beans.mentions(STOP_SETTER)
        && !(container.complete() && customizers.onlyIgnoredOnesCall(STOP_SETTER));
  }

  private Explanation stopWhenFenced(Found each) {
    if (!each.site().equals(each.container().annotation().site())) {
      return Explanation.ofFix("Call " + STOP + " on the factory" + RESTART);
    }
    if (!customizers.areSupported()) {
      return Explanation.ofFix(
          "In a BeanPostProcessor, call " + STOP + " on Boot's container factory" + RESTART);
    }
    return Explanation.ofFix("In your ContainerCustomizer, call " + STOP + RESTART)
        .offering(
            List.of(
                CandidateFix.inJava(
                    "Declare a bean of type "
                        + ContainerCustomizers.TYPE
                        + " that sets stopContainerWhenFenced"
                        + RESTART,
                    CUSTOMIZER,
                    List.of(
                        Precondition.NO_CONTAINER_CUSTOMIZER.holdsIf(
                            !customizers.appliesAny(beans))))));
  }

  private static Grounds assumption(Behavior behavior, Site site) {
    return switch (behavior) {
      // The verdict already assumes that no failure outlasts the retries.
      case DROPS_AFTER_RETRIES -> Grounds.NONE;
      case DROPS_AFTER_ROLLBACKS ->
          Grounds.droppingUnless(
              site, "No record is rolled back 10 times, after which the container drops it.");
      case SKIPS_FENCED_RECORDS ->
          Grounds.droppingUnless(
              site,
              "The producer is never fenced, as by a transaction timeout, after which the container skips the record.");
      case LEAVES_RECOVERED_OFFSET ->
          Grounds.assumed(
              site,
              "No restart or rebalance follows a dead letter before the next commit, which would send it again.");
    };
  }

  private Explanation explanation(Found each) {
    RecoveryFixes advice = each.advice();
    return switch (each.behavior()) {
      case DROPS_AFTER_RETRIES ->
          advice
              .addHandler()
              .withMessage(
                  "Transactional container drops a failed record after 10 attempts without a pause.")
              .withWhy(
                  "Even a short outage of a database or service loses every record that is read during it.");
      case DROPS_AFTER_ROLLBACKS ->
          advice
              .addHandler()
              .withMessage(
                  "Transactional container drops a record after 10 rollbacks: it has no after-rollback processor.")
              .withWhy(
                  "Neither an error handler nor a retry topic keeps a record if the commit or their own send fails.");
      case SKIPS_FENCED_RECORDS ->
          stopWhenFenced(each)
              .withMessage(
                  "Container skips the records of a fenced transaction: stopContainerWhenFenced is false.")
              .withWhy(
                  "After a transaction timeout, it logs the error and goes on without seeking back, so the records are lost.");
      case LEAVES_RECOVERED_OFFSET ->
          advice
              .commitRecovered(each.site())
              .withMessage(
                  "The offset of a recovered record is not committed: commitRecovered is false.")
              .withWhy(
                  "After a restart or rebalance before the next commit, the record is retried and dead-lettered again.");
    };
  }
}
