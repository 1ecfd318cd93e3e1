package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.checker.Divergence;
import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;
import dev.eoslint.analyzer.pipeline.call.StateStores;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns the model checker's results into evidence ({@link Grounds}) for the verdict on a pipeline's
 * delivery guarantee. A certain loss or duplicate breaks the guarantee, and what the search could
 * not decide becomes a gap or an assumption.
 */
public record SearchGrounds(FlowCode code, Search search, HazardGrounds hazards) {

  /** Returns what bears on one send, effect or unseen call. */
  public Grounds of(Event event) {
    Grounds found = ofViolations(event);
    // A dialect vouches for what its framework sends, such as the result of a listener.
    if (code.isStated(event.site()) || search.reaches(event) || search.pipeline().isEmpty()) {
      return found;
    }
    return found.and(
        event.frame().handlesException()
            ? Grounds.assumed(
                event.site(), "No failure leads to this call; none of the simulated ones does.")
            : SecondaryGaps.ofUnreachedCall(Doubt.LOSS, event.site()));
  }

  /** Returns the harms that were found for a call, whether or not the search has reached it. */
  public Grounds ofViolations(Event event) {
    return Grounds.all(
            search
                .violationsOf(event)
                .sorted(Comparator.comparing(Violation::cause))
                .filter(oncePerCause())
                .map(each -> grounds(each).and(ofInvertedCheck(each))))
        .and(hazards.ofStep(event, code));
  }

  /** Returns what bears on everything that the flow does. */
  public Grounds ofWhole() {
    Stream<Grounds> ofSteps =
        search.parts().stream()
            .flatMap(part ->
                part.violations()
                    .filter(each -> each.cause().loses() && losesWholeRecord(each.step(), part))
                    .filter(oncePerCause())
                    .map(this::grounds));
    Stream<Grounds> doubts =
        search.parts().stream()
            .flatMap(part -> part.result().doubts().entrySet().stream())
            .filter(each -> !code.onlyProduces() || each.getValue() != Run.Doubt.OUT_OF_ORDER)
            .map(each -> CauseTexts.ofDoubt(each.getKey(), each.getValue()));
    Stream<Grounds> malformed =
        search.parts().stream()
            .flatMap(part -> part.result().skipsMalformed().stream())
            .map(handler ->
                Grounds.assumed(handler, "A record that cannot be parsed may be skipped."));
    Stream<Grounds> callbacks =
        search.parts().stream()
            .filter(Search.Part::confirmsInCallback)
            .map(part ->
                Grounds.assumed(
                    code.flow().entry(),
                    "A send is made again unless its callback has stored that it succeeded."));
    Stream<Grounds> checkpoints =
        search.parts().stream()
            .filter(part -> part.described().checkpoints())
            .flatMap(part -> part.result().violations().stream())
            .filter(each -> each.cause() == Violation.Cause.BUFFERED)
            .map(each ->
                Grounds.assumed(
                    each.site(), "Each checkpoint writes this buffer or stores it in state."));
    Stream<Grounds> results =
        search.parts().stream()
            .filter(part -> part.described().completesLater())
            .map(part ->
                Grounds.assumed(
                    code.flow().entry(),
                    "An asynchronous function completes its ResultFuture only after its work is done."));
    Stream<Grounds> stores =
        search.parts().stream().map(part -> StateStores.ofReplay(part.result().reached()));
    Stream<Grounds> bounds =
        Stream.of(search.isComplete())
            .filter(complete -> !complete)
            .map(incomplete ->
                Grounds.open(
                    Grounds.GapKind.ANALYSIS_LIMIT,
                    Doubt.LOSS_AND_DUPLICATE,
                    code.flow().entry(),
                    "This pipeline has more paths than eoslint tries, so some failures were not checked.",
                    "Review its failure paths yourself."));
    return Grounds.all(
        Stream.of(
                ofSteps,
                doubts,
                openRetries(),
                bounds,
                malformed,
                callbacks,
                checkpoints,
                results,
                stores)
            .flatMap(each -> each));
  }

  /** Returns a gap for each way in which a retry may differ from the first run. */
  private Stream<Grounds> openRetries() {
    return search.pipeline().filter(any -> code.isTransactional()).stream()
        .flatMap(part -> part.result().openRetries().stream())
        .flatMap(retry -> writesAtStake(retry).map(write -> CauseTexts.ofOpenRetry(retry, write)));
  }

  /**
   * Returns the writes that cannot pass because of a divergence. One that adds without any guard
   * has its own finding.
   */
  private Stream<Site> writesAtStake(Divergence retry) {
    if (retry.kind() != Divergence.Kind.OTHER_WRITE) {
      return Stream.of(retry.mark());
    }
    return Stream.concat(
            Stream.of(retry.call().site()),
            Stream.of(retry.mark()).filter(any -> retry.changesMarkedStore()))
        .filter(write -> code.effectAt(write).filter(SearchGrounds::hasNothingToPassOn).isEmpty());
  }

  private static boolean hasNothingToPassOn(Effect effect) {
    return effect.repetition() != Effect.Repetition.SAME_END_STATE
        && effect.evidence().stream().noneMatch(IdempotencyEvidence::accepted);
  }

  /**
   * A lost dead letter loses all the work of its record. So may a step that is none of the listed
   * outputs and effects.
   */
  private boolean losesWholeRecord(Step step, Search.Part part) {
    return part.described().role() == Programs.Role.RECOVERER
        || part.result().standIns().contains(step)
        || !code.has(
            it -> search.isAt(step, it) && (it.isWork() || it.what() instanceof Event.Judged));
  }

  /** One commit or handler can lose a record in several ways, of which the first says enough. */
  private static Predicate<Violation> oncePerCause() {
    Set<List<Object>> seen = new HashSet<>();
    return each ->
        seen.add(
            List.of(
                each.site(),
                each.cause().loses(),
                each.doubt().isPresent(),
                each.cause() == Violation.Cause.RETRIES_EXHAUSTED
                    || each.cause() == Violation.Cause.DROPPED));
  }

  private Grounds grounds(Violation violation) {
    Site site = violation.site();
    if (repeatsAfterEarlyCommit(violation)) {
      return Grounds.broken(
          Harm.REPETITION,
          site,
          "A retry runs '%s' again, although its offset is committed first."
              .formatted(violation.step().name()),
          violation.counterexample());
    } else if (passesGuardOfUndecidedEffect(violation)) {
      return Grounds.broken(
          Harm.REPETITION,
          site,
          "The duplicate check does not keep every retry from running '%s' again."
              .formatted(violation.step().name()),
          violation.counterexample());
    } else if (violation.cause() == Violation.Cause.RETRIES_EXHAUSTED) {
      return Grounds.assumed(
          site,
          "No failure outlasts %s, after which the record is skipped.".formatted(retriesAt(site)));
    } else if ((violation.cause() == Violation.Cause.DROPPED
            && code.trace().handling().dropAt(site).isEmpty())
        || (!violation.cause().loses() && !isHarmfulToRepeat(violation.step()))) {
      // The dialect's claim on failures already says what its container drops.
      return Grounds.NONE;
    }
    boolean loses = violation.cause().loses();
    String text =
        code.events(event ->
                violation.cause() == Violation.Cause.REDELIVERED
                    && search.isAt(violation.step(), event))
            .flatMap(event -> Accesses.effectOf(event).stream())
            .filter(Effect::isUnguarded)
            .findFirst()
            .map(effect ->
                "'%s' has no idempotency key: %s.".formatted(effect.call(), effect.reason()))
            .orElseGet(() ->
                code.onlyProduces()
                    ? CauseTexts.describeForSender(violation)
                    : CauseTexts.describe(violation));
    return violation
        .doubt()
        .map(condition ->
            SecondaryGaps.ofCondition(
                loses ? Doubt.LOSS : Doubt.DUPLICATE,
                condition,
                "A write or send may be %s, depending on what this code does at run time: %s"
                    .formatted(loses ? "lost" : "repeated", Words.decapitalized(text))))
        .orElseGet(() ->
            Grounds.broken(
                loses && violation.cause() != Violation.Cause.HANDLED_IN_TRANSACTION
                    ? Harm.LOSS
                    : Harm.DUPLICATE,
                site,
                text,
                violation.counterexample()));
  }

  private Grounds ofInvertedCheck(Violation violation) {
    return violation.cause() == Violation.Cause.INVERTED_CHECK
            && isHarmfulToRepeat(violation.step())
        ? Grounds.broken(
            Harm.DUPLICATE,
            violation.site(),
            "The duplicate check lets every redelivery run '%s'."
                .formatted(violation.step().name()))
        : Grounds.NONE;
  }

  private boolean repeatsAfterEarlyCommit(Violation violation) {
    return !violation.cause().loses()
        && violation.step().action() instanceof Step.Access access
        && access.repetition() == Step.Repetition.UNDECIDED
        && code.flow().claims().stream()
            .anyMatch(claim -> claim.fact() == Claim.Commit.BEFORE_PROCESSING);
  }

  private boolean passesGuardOfUndecidedEffect(Violation violation) {
    return !violation.cause().loses()
        && violation.step().action() instanceof Step.Access access
        && access.repetition() == Step.Repetition.UNDECIDED
        && (violation.cause() == Violation.Cause.MARKED_LATE
            || code.events(event -> search.isAt(violation.step(), event))
                .flatMap(event -> Accesses.effectOf(event).stream())
                .flatMap(effect -> effect.evidence().stream())
                .anyMatch(IdempotencyEvidence::accepted));
  }

  private boolean isHarmfulToRepeat(Step step) {
    return (step.action() instanceof Step.Send && !code.onlyProduces())
        || (step.action() instanceof Step.Access access
            && access.repetition() == Step.Repetition.ADDS);
  }

  private String retriesAt(Site site) {
    Result.Retries retries =
        search.parts().stream()
            .map(part -> part.result().retries().get(site))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    return retries.attempts()
        + " attempts"
        + (retries.backOffMillis() == 0
            ? ""
            : " with " + retries.backOffMillis() + " ms of back-off in all");
  }

  /** A task that never returns an offset learns of its progress from code outside the program. */
  public static Grounds ofUncommitted(Search.Part part) {
    return part.container().flatMap(Container::task).isEmpty()
            || part.result().commits()
            || !part.result().doubts().isEmpty()
        ? Grounds.NONE
        : Grounds.open(
            Grounds.Doubt.LOSS_AND_DUPLICATE,
            part.described().program().code().roots().get(0).site(),
            "It is not known which offsets the task lets Connect commit.",
            "Review that preCommit() returns only the offsets of written records.");
  }
}
