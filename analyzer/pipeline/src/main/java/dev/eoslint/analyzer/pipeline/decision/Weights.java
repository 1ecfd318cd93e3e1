package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.delivery.Producers;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Stake;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.AutoCommit;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rates how serious a loss or duplicate is, by testing which {@link Discount} applies to it. It
 * also adds the assumptions on which the loss rests, such as that no outside setting turns
 * auto-commit off.
 *
 * @param flows all flows of the unit
 * @param work the calls that the suspect pass takes for work
 */
record Weights(
    FlowCode code,
    Search search,
    FactCollector facts,
    List<FlowCode> flows,
    List<SuspectCandidate> candidates,
    List<Loss> losses,
    Set<Site> work) {

  /** The loop goes on without the work of a record, so no setting makes its commits safe. */
  private static final Set<Cause> UNDER_ANY_COMMIT = Set.of(Cause.SWALLOWED, Cause.IGNORED_STATUS);

  /**
   * States the defaults that the loss rests on. Settings from outside leave a visible value in
   * force.
   */
  Loss withDefaults(Loss loss) {
    Optional<String> unread = code.trace().handling().mayReplaceDefaultAt(loss.site());
    Optional<String> assumption =
        unread
            .map("It assumes that '%s' sets no error handler."::formatted)
            .or(() -> conditionOf(loss));
    if (assumption.isPresent()) {
      return loss.assuming(assumption.get());
    } else if (loss.cause() == Cause.UNCONFIRMED_SEND) {
      return code.producersAt(loss.site()).anyMatch(Producers::showsTransactions)
          ? loss
          : loss.assuming(
              "It assumes that no setting outside the sources makes the producer transactional.");
    }
    return code.loop()
            .filter(loop -> loss.cause().loses() && !UNDER_ANY_COMMIT.contains(loss.cause()))
            .map(loop -> AutoCommit.of(code, loop))
            .filter(it -> it.assumed() && it.isOn())
            .isPresent()
        ? loss.assuming("It assumes that no setting outside the sources turns auto-commit off.")
        : loss;
  }

  Stake stakeOf(Loss loss) {
    return Stream.of(Discount.values())
        .filter(discount -> holds(discount, loss))
        .findFirst()
        .map(Discount::stake)
        .orElse(Stake.WORK);
  }

  private Optional<String> conditionOf(Loss loss) {
    return Stream.of(Discount.values())
        .flatMap(it -> it.conditionFor(loss.step().name()).filter(any -> holds(it, loss)).stream())
        .findFirst();
  }

  private boolean holds(Discount discount, Loss loss) {
    return switch (discount) {
      case ONLY_LOGGED -> loss.step().action() == Step.Marker.OBSERVE;
      case COMPUTATION -> isComputation(loss);
      case LOCAL_FAILURE -> new LocalFailures(code, candidates).includes(loss);
      case NOT_EVIDENT -> !loss.evident();
      case AFTER_THE_WORK -> isAfterthought(loss);
      case RETRIED -> loss.cause() == Cause.RETRIES_EXHAUSTED;
      case BEARABLE_DEFAULT -> isBearableDefault(loss);
      case NOT_RELIED_ON -> code.onlyProduces() && !isReliedOn(loss);
      case SIDE_WORK ->
          loss.cause().loses() && new SideLosses(code, work, losses, candidates).includes(loss);
      case NO_ACKS ->
          loss.cause() == Cause.UNCONFIRMED_SEND
              && code.producersAt(loss.site())
                  .anyMatch(
                      it -> SettingValue.of(it.configs(), "acks", "all", loss.site()).is("0"));
    };
  }

  /**
   * The framework's default is only a mistake if a call can fail that reaches another system. A
   * dead letter stays on its topic, and a listener for side work may be best effort.
   */
  private boolean isBearableDefault(Loss loss) {
    return code.trace().handling().isDefaultAt(loss.site())
        && (SideWork.areDeadLetters(code.flow().inputs())
            || SideLosses.isSideline(code, flows)
            || (loss.step().action() instanceof Step.Unseen
                && code.events(event -> event.site().equals(loss.step().site()))
                    .flatMap(event -> event.as(Event.Unseen.class).stream())
                    .noneMatch(call -> call.risk() == Event.Risk.WORK)));
  }

  /** An error handler that drops every failed record does harm whichever call has failed. */
  private boolean isComputation(Loss loss) {
    return loss.step().action() instanceof Step.Unseen unseen
        && !unseen.command()
        && !work.contains(loss.step().site())
        && loss.cause() != Cause.DROPPED
        && !isCaughtAsOutage(loss, unseen);
  }

  /** A handler that names an outage shows that the call reaches another system. */
  private boolean isCaughtAsOutage(Loss loss, Step.Unseen call) {
    return loss.cause() == Cause.SWALLOWED
        && call.failures().stream().anyMatch(it -> Failures.isOutage(it) && !Failures.isAny(it))
        && code.events(event -> event.site().equals(loss.step().site()))
            .flatMap(event -> event.as(Event.Unseen.class).stream())
            .anyMatch(unseen ->
                unseen.risk() == Event.Risk.EFFECT_IF_DROPPED
                    && unseen
                        .type()
                        .filter(type -> !Guess.COMPUTING_TYPE.matches(type))
                        .isPresent())
        && code.trace().meanings().isDropped(loss.step().site());
  }

  private boolean isAfterthought(Loss loss) {
    return Decision.AT_COMMIT.contains(loss.cause())
        && code.effectAt(loss.step().site()).isEmpty()
        && loss.step().action() instanceof Step.Unseen
        && code.has(other -> other.isWork() && !other.site().equals(loss.step().site()));
  }

  private boolean isReliedOn(Loss loss) {
    return switch (loss.cause()) {
      case UNCONFIRMED_SEND -> new SenderReliance(code, facts).isOn(loss);
      case SWALLOWED ->
          new DualWrites(code, search).followsWrite(loss.violation())
              || (loss.visible()
                  && new SenderReliance(code, facts).takesReturnForDelivery(loss.step().site()));
      case MARKED_EARLY -> new DualWrites(code, search).ofRelay(loss.violation()).isPresent();
      case RETRIED_IN_TRANSACTION -> true;
      default -> false;
    };
  }
}
