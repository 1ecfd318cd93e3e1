package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Stake;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.model.Suspect.Outcome;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.search.CauseTexts;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import dev.eoslint.analyzer.pipeline.suspect.Suspects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides, for one pipeline, which suspects (places that look as if they lose a record) and which
 * violations of the model checker become findings. Nothing is dropped: each is reported, or has a
 * named reason not to be, which {@code eoslint why} prints. Doubt is no such reason.
 */
public final class Decision {

  static final Set<Cause> AT_COMMIT =
      Set.of(Cause.EARLY_COMMIT, Cause.COMMIT_AFTER_FAILURE, Cause.UNPROCESSED);

  private static final Set<Cause> AFTER_FAILURE =
      Set.of(Cause.NOT_RECOVERED, Cause.COMMIT_AFTER_FAILURE, Cause.NOT_REWOUND);
  private static final Set<Cause> IN_FLIGHT =
      Set.of(Cause.BUFFERED, Cause.HAND_OFF, Cause.OUT_OF_ORDER);

  private final FlowCode code;
  private final Search search;
  private final FactCollector facts;
  private final Refutations refutations;
  private final SharedCauses sharedCauses;
  private final Weights weights;
  private final List<SuspectCandidate> candidates = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();

  /** The calls that the suspect pass takes for work. */
  private final Set<Site> work = new HashSet<>();

  public Decision(FlowCode code, Search search, FactCollector facts, List<FlowCode> flows) {
    this.code = code;
    this.search = search;
    this.facts = facts;
    this.refutations = new Refutations(code, search);
    this.sharedCauses = new SharedCauses(code, search, facts);
    this.weights = new Weights(code, search, facts, flows, candidates, losses, work);
  }

  /** Records the outcome of each suspect with the flow, and adds a hazard for each finding. */
  public void decide(List<Suspects.Found> found) {
    CommitExemptions exemptions = new CommitExemptions(code, search, facts);
    List<Suspects.Found> suspects = found.stream().map(exemptions::withoutLateCallback).toList();
    suspects.forEach(each -> candidates.add(each.candidate()));
    suspects.forEach(each ->
        exemptions.exemptionOf(each.candidate(), each.plan()).ifPresent(each.candidate()::exempt));
    candidates.stream()
        .filter(candidate -> candidate.kind() == Suspect.Kind.CALL)
        .forEach(this::list);
    for (Search.Part part : search.parts()) {
      part.violations()
          .filter(this::isHarm)
          .filter(each -> !isFailureOfPost(each))
          .map(each -> Punctuators.blame(each, code))
          .forEach(each ->
              losses.add(weights.withDefaults(Loss.of(each, part, candidateAt(each.site())))));
    }
    suspects.stream()
        .filter(each -> each.candidate().kind() != Suspect.Kind.CALL)
        .forEach(this::decide);
    candidates.stream()
        .filter(candidate -> candidate.kind() != Suspect.Kind.CALL)
        .forEach(this::fold);
    for (SuspectCandidate candidate : candidates) {
      if (candidate.isPost() && candidate.kind() == Suspect.Kind.HANDLER) {
        code.flow().note(SecondaryGaps.ofUnreachedCall(Grounds.Doubt.LOSS, candidate.site()));
      }
      if (!code.isTransactional()) {
        code.flow().note(ofDrain(candidate));
      }
      if (!code.onlyProduces()
          && new LocalFailures(code, candidates).hidesLookup(candidate)
          && stakeAt(candidate.site()).isEmpty()) {
        code.flow()
            .assumes(
                candidate.site(),
                "When a lookup fails, its record may be processed without the answer, and is not tried again.");
      }
    }
    Map<List<Object>, List<Loss>> byCause = new LinkedHashMap<>();
    losses.forEach(
        loss -> byCause.computeIfAbsent(causeOf(loss), any -> new ArrayList<>()).add(loss));
    byCause.values().forEach(same -> report(same, candidateAt(same.get(0).site())));
    new NeverCommitted(code, search, facts).report();
  }

  /**
   * The catch-all of a {@code try} stands for the handlers before it, and a buffer for each other
   * place where its records wait in memory.
   */
  private void fold(SuspectCandidate candidate) {
    boolean handler = candidate.kind() == Suspect.Kind.HANDLER;
    Optional<Site> into = handler ? candidate.lastHandler() : candidate.buffer();
    Optional<Stake> other = into.flatMap(this::stakeAt);
    if (other.isPresent()
        && stakeAt(candidate.site()).filter(own -> own.compareTo(other.get()) >= 0).isPresent()) {
      losses.removeIf(loss -> loss.site().equals(candidate.site()));
      record(
          candidate,
          Outcome.SAME_CAUSE,
          (handler
                  ? "The last catch block of this try, at %s, has the same problem."
                  : "The same records already wait in memory at %s.")
              .formatted(into.orElseThrow().briefly()));
    }
  }

  private Optional<Stake> stakeAt(Site site) {
    return losses.stream()
        .filter(loss -> loss.site().equals(site) && sharedCauses.of(loss, losses).isEmpty())
        .map(weights::stakeOf)
        .min(Comparator.naturalOrder());
  }

  private Optional<SuspectCandidate> candidateAt(Site site) {
    return candidates.stream()
        .filter(candidate -> candidate.kind() != Suspect.Kind.CALL && candidate.site().equals(site))
        .findFirst();
  }

  /**
   * At-least-once delivery repeats work by design, and the rules on effects judge that. What is
   * left of the duplicates are those in spite of a transaction or a guard.
   */
  private boolean isHarm(Violation violation) {
    if (search.failsOnUniqueKey(violation)) {
      // The finding is at the insert.
      return false;
    } else if (code.onlyProduces()) {
      return violation.harmsSendOfCaller();
    }
    return violation.cause().loses()
        || (violation.doubt().isEmpty()
            && (violation.isOfSend()
                ? Harms.kindOf(violation.cause()).isPresent()
                    && (violation.cause() != Cause.REPLAYED
                        || code.loop().isPresent()
                        || code.isTransactional())
                    && (violation.cause() != Cause.OFFSET_LEFT_OUT
                        || code.has(event -> event.calls("sendOffsetsToTransaction")))
                : search.defeatsGuard(violation)));
  }

  /** No failure of a subscriber reaches the code that has posted to its bus. */
  private boolean isFailureOfPost(Violation violation) {
    return (violation.cause() == Cause.SWALLOWED || violation.cause() == Cause.DROPPED)
        && candidateAt(violation.step().site())
            .filter(candidate -> candidate.isPost() && candidate.exemption().isEmpty())
            .isPresent();
  }

  private void list(SuspectCandidate call) {
    KnownCalls.Meaning meaning = call.work().get(0).meaning();
    boolean reads = meaning.role() == KnownCalls.Role.READ;
    record(call, reads ? Outcome.EXEMPT : Outcome.WORK, meaning.basis());
    if (!reads) {
      work.add(call.site());
    }
  }

  private void decide(Suspects.Found suspect) {
    SuspectCandidate candidate = suspect.candidate();
    Optional<Refutations.Reason> reason =
        candidate
            .exemption()
            .map(exemption -> new Refutations.Reason(Outcome.EXEMPT, exemption.reason()))
            .or(() -> refutations.bySearch(candidate));
    if (code.onlyProduces() && candidate.kind() == Suspect.Kind.HANDLER) {
      // Only the search tells whether a sender's handler hides a failure from the caller.
      return;
    } else if ((candidate.isOfResponse()
            || (candidate.isPost() && candidate.kind() == Suspect.Kind.HAND_OFF))
        && candidate.exemption().isEmpty()) {
      // No finding on a thrown failure covers one that is only told, or a bus that the search does
      // not follow.
      raise(candidate, suspect.plan());
    } else if (candidate.handlesDrain()
        && candidate.exemption().isEmpty()
        && code.flow().reached().stream().noneMatch(it -> it.contains(candidate.site()))) {
      // The search has only tried this work where the pipeline itself does it.
      raise(candidate, suspect.plan());
    } else if (losses.stream().anyMatch(loss -> loss.site().equals(candidate.site()))) {
      // The search may have seen only a part of what is at stake here.
      if (reason.isEmpty()) {
        raise(candidate, suspect.plan());
      }
    } else {
      explainedElsewhere(candidate)
          .or(() -> reason)
          .ifPresentOrElse(
              known -> record(candidate, known.outcome(), known.text()),
              () -> raise(candidate, suspect.plan()));
    }
  }

  private Optional<Refutations.Reason> explainedElsewhere(SuspectCandidate candidate) {
    return losses.stream()
        .filter(loss -> candidate.exemption().isEmpty() && explains(loss, candidate))
        .min(Comparator.comparing(loss -> sharedCauses.of(loss, losses).isPresent()))
        .map(SharedCauses::followsFrom);
  }

  /** The search may blame the commit for a buffer, or the subscriber for a reactive send. */
  private static boolean explains(Loss loss, SuspectCandidate candidate) {
    boolean sameCause =
        switch (candidate.kind()) {
          case HANDLER -> AFTER_FAILURE.contains(loss.cause());
          case DROPPED_RESULT -> false;
          default -> AT_COMMIT.contains(loss.cause()) || IN_FLIGHT.contains(loss.cause());
        };
    // Work that a task has not done by the next commit is mended at the hand-off.
    boolean taskIsLate =
        candidate.kind() == Suspect.Kind.HAND_OFF && loss.cause() == Cause.UNPROCESSED;
    return sameCause
        && !taskIsLate
        && loss.evident()
        && loss.isFound()
        && candidate.work().stream().anyMatch(call -> call.site().equals(loss.step().site()));
  }

  private void raise(SuspectCandidate candidate, Programs.Plan plan) {
    Loss.of(candidate, code, plan.role(), refutations.shortfallAt(candidate))
        .forEach(loss -> losses.add(weights.withDefaults(loss)));
  }

  private static List<Object> causeOf(Loss loss) {
    return List.of(
        AT_COMMIT.contains(loss.cause()) ? AT_COMMIT : loss.cause(),
        loss.cause().divertsRetry() && loss.violation().isOfSend()
            ? loss.step().site()
            : loss.site());
  }

  /**
   * Of the losses with one cause, the one that matters most is reported, and among equals the best
   * proven.
   */
  private void report(List<Loss> same, Optional<SuspectCandidate> candidate) {
    Optional<Loss> worst =
        same.stream()
            .filter(loss -> sharedCauses.of(loss, losses).isEmpty())
            .min(
                Comparator.comparing(weights::stakeOf)
                    .thenComparing(loss -> !loss.assumption().isEmpty())
                    .thenComparing(loss -> !loss.isFound())
                    .thenComparing(Loss::cause)
                    .thenComparing(loss ->
                        !loss.violation().isOfSend()
                            && code.effectAt(loss.step().site()).isEmpty()));
    Loss loss = worst.orElse(same.get(0));
    String text =
        code.onlyProduces()
            ? CauseTexts.describeForSender(loss.violation())
            : CauseTexts.describe(loss.violation());
    Refutations.Reason reason =
        sharedCauses
            .of(loss, losses)
            .orElseGet(() ->
                new Refutations.Reason(Outcome.REPORTED, new LossTexts(code).ofReported(loss)));
    Site site = loss.site();
    Optional<EvidenceClass> evidence =
        worst.flatMap(reported -> evidenceOf(reported, same, candidate));
    if (worst.isPresent()) {
      Stake stake = weights.stakeOf(loss);
      site = new Harms(code, search, facts).state(loss, same, stake, candidate, evidence);
      if (!loss.isFound()
          && (stake != Stake.SLIGHT || candidate.filter(SuspectCandidate::isPost).isPresent())) {
        // The search does not follow a queue to its thread, but nothing makes the commit wait.
        boolean certain =
            candidate
                .filter(it -> it.kind() == Suspect.Kind.QUEUE && !it.work().isEmpty())
                .isPresent();
        Grounds gap = SecondaryGaps.ofFinding(Grounds.Doubt.LOSS, loss.site(), text);
        code.flow().note(certain ? Grounds.broken(Grounds.Harm.LOSS, loss.site(), text) : gap);
      }
    }
    code.flow()
        .decided(
            new Suspect(
                site,
                candidate.map(SuspectCandidate::kind).orElse(Suspect.Kind.COUNTEREXAMPLE),
                candidate
                    .map(SuspectCandidate::name)
                    .orElse(loss.cause() == Cause.DROPPED ? "error handler" : loss.step().name()),
                reason.outcome(),
                reason.text(),
                evidence,
                candidate.map(SuspectCandidate::form).orElse(Suspect.Form.CALL)));
  }

  /**
   * Of the losses that matter as much as the reported one, the best evidence counts. No class is
   * better than any.
   */
  private Optional<EvidenceClass> evidenceOf(
      Loss reported, List<Loss> same, Optional<SuspectCandidate> candidate) {
    Stake stake = weights.stakeOf(reported);
    return same.stream()
        .filter(loss ->
            loss.cause() == reported.cause()
                && weights.stakeOf(loss) == stake
                && sharedCauses.of(loss, losses).isEmpty())
        .map(loss -> new LossEvidence(code).of(loss, candidate))
        .min(Comparator.comparingInt(evidence -> evidence.map(Enum::ordinal).orElse(-1)))
        .flatMap(Function.identity());
  }

  private void record(SuspectCandidate candidate, Outcome outcome, String reason) {
    code.flow()
        .decided(
            new Suspect(
                candidate.site(),
                candidate.kind(),
                candidate.name(),
                outcome,
                reason,
                Optional.empty(),
                candidate.form()));
  }

  /** No input is read again for an entry that a punctuator has forwarded and deleted. */
  private static Grounds ofDrain(SuspectCandidate filling) {
    return filling.store().isPresent()
            && filling.work().stream().anyMatch(it -> it.meaning().role() == KnownCalls.Role.SEND)
        ? Grounds.assumed(
            filling.site(),
            "No crash comes after the punctuator's delete has reached the changelog and before its output has reached Kafka. Only exactly_once_v2 rules that out.")
        : Grounds.NONE;
  }
}
