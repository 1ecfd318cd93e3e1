package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ReactiveChain;
import dev.eoslint.analyzer.facts.ReactiveChain.Acknowledgment;
import dev.eoslint.analyzer.facts.ReactiveChain.Handler;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where a reactive Kafka consumer, as with Reactor Kafka, lets the offset of a record be
 * committed although its work is not done: by an early or out-of-order acknowledgment, or a
 * swallowed error. The last acknowledged offset is committed, whatever became of earlier records.
 */
public final class ChainLosses {

  private final ReactiveChain chain;

  private ChainLosses(ReactiveChain chain) {
    this.chain = chain;
  }

  /** Returns the first loss through an early commit, and the first through a failure. */
  public static List<ProvenHarm> of(ReactiveChain chain) {
    ChainLosses losses = new ChainLosses(chain);
    return Stream.of(
            losses.early().or(losses::detached).or(losses::outOfOrder),
            losses.swallowedByOperator().or(losses::acknowledgedOnFailure))
        .flatMap(Optional::stream)
        .toList();
  }

  private List<Acknowledgment> onSuccess() {
    return chain.acknowledgments().stream().filter(ack -> !ack.frame().handlesException()).toList();
  }

  /** An acknowledgment under a condition of its own is how a chain filters records. */
  private Optional<ProvenHarm> early() {
    Explanation words = chain.wording().of(Mistake.ACKNOWLEDGED_BEFORE_WORK);
    for (TracedStep ack : onSuccess().stream().map(Acknowledgment::step).toList()) {
      for (TracedStep step : chain.work()) {
        if (step.follows(ack)
            && step.frame().conditions().containsAll(ack.frame().conditions())
            && chain.work().stream().noneMatch(ack::follows)) {
          return Optional.of(EvidentHarms.acknowledgedEarly(ack.site(), step.site(), words));
        }
      }
    }
    return Optional.empty();
  }

  /** A mail or a cache update beside work that the chain waits for is taken to be best effort. */
  private Optional<ProvenHarm> detached() {
    Explanation words = chain.wording().of(Mistake.HANDED_OFF);
    return chain.detached().stream()
        .filter(it -> !chain.awaitsWork() || !it.step().is(Operation.Basic.OTHER_EFFECT))
        .filter(it -> chain.acknowledgments().isEmpty() || isOvertaken(it.fork()))
        .findFirst()
        .map(it ->
            EvidentHarms.handedOff(/* site= */ it.fork(), /* work= */ it.step().site(), words));
  }

  private boolean isOvertaken(Site fork) {
    return onSuccess().stream()
        .filter(ack -> ack.frame().conditions().isEmpty())
        .anyMatch(ack -> !ack.step().isWithin(fork) && !ack.merge().equals(Optional.of(fork)));
  }

  private Optional<ProvenHarm> outOfOrder() {
    Explanation words = chain.wording().of(Mistake.ACKNOWLEDGED_OUT_OF_ORDER);
    for (Acknowledgment ack : onSuccess()) {
      Optional<TracedStep> work = chain.work().stream().filter(ack.step()::follows).findFirst();
      if (work.isPresent() && ack.reorderedBy().isPresent()) {
        return Optional.of(
            EvidentHarms.outOfOrder(ack.reorderedBy().get(), work.get().site(), words));
      }
    }
    return Optional.empty();
  }

  private Stream<Handler> handlersOf(TracedStep step, Handler.Kind kind) {
    return chain.handlers().stream().filter(it -> it.kind() == kind && it.covers().test(step));
  }

  /** Returns the work whose failure no code of the application deals with. */
  private Stream<TracedStep> unhandled() {
    // A handler knows the steps of its first round, and later rounds have the same sites.
    Set<Site> handled =
        chain.work().stream()
            .filter(step -> handlersOf(step, Handler.Kind.HANDLES).findAny().isPresent())
            .map(TracedStep::site)
            .collect(Collectors.toSet());
    boolean onlyOtherEffects =
        chain.work().stream().allMatch(it -> it.is(Operation.Basic.OTHER_EFFECT));
    return chain.work().stream()
        .filter(step -> !handled.contains(step.site()))
        .filter(step -> onlyOtherEffects || !step.is(Operation.Basic.OTHER_EFFECT));
  }

  private Optional<ProvenHarm> swallowedByOperator() {
    return unhandled()
        .flatMap(step ->
            handlersOf(step, Handler.Kind.SWALLOWS)
                .map(handler -> skipped(handler.function(), step, handler.explanation())))
        .findFirst();
  }

  private ProvenHarm skipped(Site handler, TracedStep step, Explanation words) {
    // A retry further out never sees the failure.
    boolean retried =
        chain.handlers().stream()
            .takeWhile(each -> !each.function().equals(handler))
            .anyMatch(each -> each.kind() == Handler.Kind.RETRIES && each.covers().test(step));
    return EvidentHarms.skipped(
        handler, retried ? FailureHandler.NO_RECOVERER : FailureHandler.CATCH, step.site(), words);
  }

  private Optional<ProvenHarm> acknowledgedOnFailure() {
    for (Acknowledgment ack : chain.acknowledgments()) {
      for (Handler handler : chain.handlers()) {
        Optional<TracedStep> work = unhandled().filter(handler.covers()).findFirst();
        if (work.isPresent()
            && handler.kind() == Handler.Kind.PASSES
            && ack.frame().scopes().contains(new Frame.ExceptionHandler(handler.function()))
            && ack.frame().conditions().stream().noneMatch(handler.function()::contains)) {
          return Optional.of(
              EvidentHarms.skipped(
                  ack.step().site(),
                  FailureHandler.ACKNOWLEDGMENT,
                  work.get().site(),
                  handler.explanation()));
        }
      }
    }
    return Optional.empty();
  }
}
