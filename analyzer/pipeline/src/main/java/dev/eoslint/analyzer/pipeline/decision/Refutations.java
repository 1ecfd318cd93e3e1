package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.model.Suspect.Outcome;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether the model checker has refuted a suspected record loss: its search has finished, has
 * reached that code and has lost nothing there. If not, it words why the search could not settle
 * it.
 */
record Refutations(FlowCode code, Search search) {

  private static final Set<Cause> EARLIER =
      Set.of(Cause.HAND_OFF, Cause.BUFFERED, Cause.EARLY_COMMIT, Cause.MARKED_EARLY);

  /** An outcome, and the sentences that explain it. */
  record Reason(Outcome outcome, String text) {}

  /** Returns that a search has finished, has reached the suspect and has found it harmless. */
  Optional<Reason> bySearch(SuspectCandidate candidate) {
    return search.parts().stream()
        .filter(part -> notModeled(candidate).isEmpty())
        .filter(part ->
            !isNeverConfirmed(candidate)
                && !failsUnnoticed(candidate)
                && !recoversStatedSend(candidate))
        .filter(part -> isFinished(part) && reaches(part, candidate) && examines(part, candidate))
        .filter(part -> earlierLosses(part, candidate).findAny().isEmpty())
        .findFirst()
        .map(part ->
            new Reason(
                Outcome.REFUTED,
                "eoslint simulated failures and crashes here, and none of them lost data from a record."));
  }

  /** Returns a sentence on the failure of a suspect that the search never tries. */
  private static Optional<String> notModeled(SuspectCandidate candidate) {
    if (candidate.isOfResponse()) {
      return Optional.of(
          "eoslint does not simulate the failure of single items, so it has not confirmed the loss.");
    } else if (candidate.isPost()) {
      return Optional.of(
          candidate.kind() == Suspect.Kind.HANDLER
              ? "The subscribers run inside this call, which does not rethrow their exceptions."
              : "eoslint does not simulate the event bus, so it has not confirmed the loss.");
    }
    return Optional.of(
            "The call of forward() runs the downstream processors and serializers, and throws their exceptions.")
        .filter(any -> candidate.catchesForward());
  }

  /** No safeguard can make up for a send of kafka-clients whose future is dropped. */
  private boolean isNeverConfirmed(SuspectCandidate candidate) {
    return candidate.kind() == Suspect.Kind.DROPPED_RESULT
        && code.trace().meanings().isDropped(candidate.site())
        && code.trace()
            .calls()
            .at(candidate.site())
            .anyMatch(send ->
                send.arguments() == 1
                    && KafkaTypes.isProducer(Optional.of(JavaType.library(send.type()))));
  }

  /** The search does not let a framework's transaction fail, so the dialect's doubt stands. */
  private boolean recoversStatedSend(SuspectCandidate candidate) {
    return candidate.kind() == Suspect.Kind.HANDLER
        && candidate.work().stream().anyMatch(work -> code.isStated(work.site()))
        && code.flow().grounds().gaps().stream()
            .anyMatch(gap -> gap.site().equals(candidate.site()));
  }

  /** A send of constants, such as a heartbeat, loses nothing of a record. */
  private boolean failsUnnoticed(SuspectCandidate candidate) {
    return candidate.kind() == Suspect.Kind.DROPPED_RESULT
        && !search.noticesFailure(candidate.site()).orElse(true)
        && code.trace()
            .has(send -> send.site().equals(candidate.site()) && !send.sources().isEmpty());
  }

  /** Returns a sentence on why no search has decided on a suspect. */
  String shortfallAt(SuspectCandidate candidate) {
    return notModeled(candidate).orElseGet(() -> shortfallOfSearch(candidate));
  }

  private String shortfallOfSearch(SuspectCandidate candidate) {
    Optional<Site> earlier =
        search.parts().stream()
            .flatMap(part -> earlierLosses(part, candidate))
            .map(Violation::site)
            .min(Comparator.comparing(candidate.site()::equals));
    if (earlier.isPresent()) {
      return earlier.get().equals(candidate.site())
          ? "eoslint has not confirmed the loss for every call that this affects."
          : "eoslint could not confirm this loss separately, because the code at %s can already lose the same record."
              .formatted(earlier.get().briefly());
    }
    if (isNeverConfirmed(candidate)) {
      return "The returned future is ignored, and there is no callback.";
    } else if (failsUnnoticed(candidate)) {
      return "The code after the send does the same whether or not it fails.";
    }
    if (search.parts().stream().noneMatch(part -> reaches(part, candidate))) {
      return "eoslint could not simulate a failure here, so it may have missed code that prevents the loss.";
    }
    return search.parts().stream().anyMatch(part -> examines(part, candidate))
        ? "eoslint could not simulate every failure here, so it may have missed code that prevents the loss."
        : "eoslint could not follow a failure from here to the end, so it may have missed code that prevents the loss.";
  }

  private static boolean isFinished(Search.Part part) {
    return part.result().complete() && part.result().commits();
  }

  private boolean reaches(Search.Part part, SuspectCandidate candidate) {
    return (!candidate.waitsInMemory() || part.result().holding().contains(candidate.site()))
        && part.result().doubts().keySet().stream().noneMatch(it -> concerns(it, candidate))
        && part.result().reached().stream()
            .anyMatch(step -> endangers(candidate, step) && isOnWayOf(candidate, step));
  }

  /** Work that the search has only reached from another caller says nothing about a handler. */
  private boolean isOnWayOf(SuspectCandidate candidate, Step step) {
    Site block = candidate.tolerated().orElse(null);
    return block == null
        || block.contains(step.site())
        || step.path().stream().anyMatch(call -> block.contains(call.site()))
        || !code.has(event -> event.site().equals(step.site()) && event.isWithin(block));
  }

  /** Mutiny's {@code subscribe()} gets its callbacks in the next call of the chain. */
  private static boolean concerns(Site doubt, SuspectCandidate candidate) {
    return doubt.equals(candidate.site())
        || (candidate.kind() == Suspect.Kind.HAND_OFF
            && Syntax.startTogether(doubt, candidate.site()));
  }

  private boolean examines(Search.Part part, SuspectCandidate candidate) {
    return part.result().examined().stream()
        .anyMatch(step -> endangers(candidate, step) && !isAwaitedAnswer(step, candidate));
  }

  /** The search lets an unseen call fail where it is made, and not where its result is awaited. */
  private boolean isAwaitedAnswer(Step step, SuspectCandidate candidate) {
    return step.action() instanceof Step.Unseen call
        && (!call.command() || candidate.kind() == Suspect.Kind.DROPPED_RESULT)
        && !code.trace().meanings().isDropped(step.site());
  }

  /**
   * After a hand-off, an early commit or an early mark, the search blames that for each failure.
   * The failure of a task it blames on the commit.
   */
  private static Stream<Violation> earlierLosses(Search.Part part, SuspectCandidate candidate) {
    return part.violations()
        .filter(each -> endangers(candidate, each.step()))
        .filter(each ->
            EARLIER.contains(each.cause())
                || (candidate.kind() == Suspect.Kind.HAND_OFF
                    && Decision.AT_COMMIT.contains(each.cause())));
  }

  private static boolean endangers(SuspectCandidate candidate, Step step) {
    return candidate.work().stream().anyMatch(work -> work.site().equals(step.site()));
  }
}
