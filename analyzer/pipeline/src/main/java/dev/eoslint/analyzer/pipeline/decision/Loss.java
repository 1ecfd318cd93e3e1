package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.Exemption;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.List;
import java.util.Optional;

/**
 * A possible loss or duplicate on which {@link Decision} has yet to decide. It comes from a
 * violation that the model checker has found, or from a suspect that no search has refuted.
 *
 * @param role which part of the pipeline has it: the main code, a function or a recoverer
 * @param assumption full sentences on what was not checked; empty if it is proven
 * @param visible whether an open suspect shows it without a search
 */
record Loss(Violation violation, Programs.Role role, String assumption, boolean visible) {

  /** Returns what a violation comes to, given the suspect at its place. */
  static Loss of(Violation violation, Search.Part part, Optional<SuspectCandidate> suspect) {
    return new Loss(
        violation,
        part.described().role(),
        violation
            .doubt()
            .or(() -> suspect.filter(Loss::isKeptLater).map(SuspectCandidate::site))
            .map(doubt ->
                "This assumes that the code at %s does not prevent it.".formatted(doubt.briefly()))
            .orElse(""),
        suspect
                .filter(candidate -> candidate.exemption().isEmpty() && !candidate.isRemote())
                .isPresent()
            || isUnconfirmedDeadLetter(violation, part));
  }

  /** The search only takes what a handler itself stores or sends for keeping its record. */
  private static boolean isKeptLater(SuspectCandidate handler) {
    return handler.exemption().equals(Optional.of(Exemption.KEPT_LATER));
  }

  /** The suspect pass does not walk a recoverer, whose dropped future is as plain to see. */
  private static boolean isUnconfirmedDeadLetter(Violation violation, Search.Part part) {
    return part.described().role() == Programs.Role.RECOVERER
        && violation.cause() == Cause.UNCONFIRMED_SEND
        && violation.doubt().isEmpty();
  }

  /** Returns a loss for each piece of work that an open suspect endangers. */
  static List<Loss> of(
      SuspectCandidate candidate, FlowCode code, Programs.Role role, String assumption) {
    Site commit =
        code.events(event -> event.calls("commitSync", "commitAsync", "sendOffsetsToTransaction"))
            .map(Event::site)
            .findFirst()
            .orElse(code.flow().entry());
    List<Step> steps =
        candidate.work().isEmpty()
            ? List.of(
                new Step(candidate.site(), candidate.path(), candidate.name(), false, unseenWork()))
            : candidate.work().stream().map(work -> stepOf(work, code)).toList();
    return steps.stream()
        .map(step ->
            new Violation(
                causeOf(candidate, step, code),
                step,
                candidate.site(),
                candidate.kind() == Suspect.Kind.HANDLER || candidate.kind() == Suspect.Kind.COMMIT
                    ? step.site()
                    : commit,
                Optional.empty(),
                Counterexample.NONE))
        .map(violation -> new Loss(violation, role, assumption, !candidate.isRemote()))
        .toList();
  }

  private static Step stepOf(Work work, FlowCode code) {
    Optional<Event> seen = code.events(event -> event.site().equals(work.site())).findFirst();
    String topic =
        code.events(event -> event.isSend() && event.site().equals(work.site()))
            .flatMap(event -> event.step().orElseThrow().topic().text().stream())
            .findFirst()
            .orElse("");
    return new Step(
        work.site(),
        seen.map(event -> event.frame().path()).orElse(work.path()),
        work.meaning().name(),
        false,
        work.meaning().role() == KnownCalls.Role.SEND
            ? new Step.Send(topic, Step.Binding.NONE, Step.Completion.FUTURE)
            : unseenWork());
  }

  private static Step.Action unseenWork() {
    return new Step.Unseen(true, List.of(), List.of());
  }

  private static Cause causeOf(SuspectCandidate candidate, Step work, FlowCode code) {
    return switch (candidate.kind()) {
      case HANDLER -> code.isTransactional() ? Cause.SWALLOWED_IN_TRANSACTION : Cause.SWALLOWED;
      case DROPPED_RESULT ->
          work.action() instanceof Step.Send ? Cause.UNCONFIRMED_SEND : Cause.HAND_OFF;
      case HAND_OFF -> Cause.HAND_OFF;
      case QUEUE, BUFFER -> Cause.BUFFERED;
      case COMMIT -> Cause.EARLY_COMMIT;
      case CALL, COUNTEREXAMPLE ->
          throw new IllegalArgumentException("It loses no record: " + candidate.kind());
    };
  }

  Site site() {
    return violation.site();
  }

  Cause cause() {
    return violation.cause();
  }

  Step step() {
    return violation.step();
  }

  /** Returns whether it is proven, or has evidence that a reader can see. */
  boolean evident() {
    return assumption.isEmpty() || visible;
  }

  /** Returns whether a run of the search shows it. */
  boolean isFound() {
    return !violation.counterexample().isEmpty();
  }

  Loss assuming(String more) {
    return new Loss(violation, role, (assumption + " " + more).strip(), visible);
  }
}
