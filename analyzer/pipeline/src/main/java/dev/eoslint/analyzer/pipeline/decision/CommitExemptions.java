package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.MissingCommit;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.Exemption;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import dev.eoslint.analyzer.pipeline.suspect.Suspects;
import java.util.Optional;

/**
 * Clears a suspected record loss that the pipeline's way of committing offsets makes harmless. For
 * example, an unchecked send is safe in a Kafka transaction, and a buffer is safe if the framework
 * flushes it before each commit.
 */
record CommitExemptions(FlowCode code, Search search, FactCollector facts) {

  /** Returns why the way in which the flow commits makes a suspect harmless. */
  Optional<Exemption> exemptionOf(SuspectCandidate candidate, Programs.Plan plan) {
    if (candidate.kind() == Suspect.Kind.DROPPED_RESULT
        && isInTransaction(candidate.site(), Optional.empty())) {
      return Optional.of(Exemption.IN_TRANSACTION);
    } else if (candidate.kind() == Suspect.Kind.HAND_OFF && plan.completesLater()) {
      return Optional.of(Exemption.ACKNOWLEDGES_ITSELF);
    } else if (candidate.store().isPresent()) {
      return Optional.of(Exemption.HAS_CHANGELOG)
          .filter(any -> candidate.store().flatMap(facts.streams()::changelogSwitchOf).isEmpty());
    } else if (code.loop().isPresent()
        && !plan.autoCommit()
        && !commitsInCode()
        && !candidate.isOfResponse()
        // Whenever other code commits all that was polled, it passes a record that was skipped.
        && !(candidate.kind() == Suspect.Kind.HANDLER
            && MissingCommit.madeElsewhere(code.loop().get(), facts)
                .anyMatch(it -> it.arguments() == 0))) {
      return Optional.of(Exemption.NO_COMMIT);
    } else if (candidate.waitsInMemory()
        && (plan.checkpoints()
            || (plan.roots().size() > 1
                && plan.container().flatMap(Container::task).isPresent()))) {
      return Optional.of(Exemption.FLUSHED);
    }
    boolean holdsBack =
        plan.container()
            .map(it ->
                it.commit() == Container.Commit.ON_ACKNOWLEDGMENT
                    || it.commit() == Container.Commit.IMMEDIATELY)
            .orElseGet(() -> !plan.autoCommit());
    boolean choosesOffsets =
        switch (candidate.kind()) {
          case BUFFER, QUEUE -> holdsBack;
          case HAND_OFF -> holdsBack && !commitsWholePolls();
          case COMMIT ->
              code.loop()
                  .filter(
                      it -> facts.loops().loop(it.consumer(), it.poll().site()).keepsPositions())
                  .isPresent();
          default -> false;
        };
    return choosesOffsets ? Optional.of(Exemption.OWN_OFFSETS) : Optional.empty();
  }

  /**
   * Reopens a send that only an unseen callback exempts. No callback holds back a container that
   * commits on return, unless the code flushes or waits.
   */
  Suspects.Found withoutLateCallback(Suspects.Found suspect) {
    SuspectCandidate candidate = suspect.candidate();
    Programs.Plan plan = suspect.plan();
    boolean late =
        candidate.exemption().equals(Optional.of(Exemption.CALLBACK))
            && code.has(event -> event.calls("send") && event.site().equals(candidate.site()))
            && code.trace().meanings().isDropped(candidate.site())
            && code.trace().recording().visits(candidate.site(), "send").stream()
                .allMatch(visit -> visit.ran().isEmpty())
            && plan.roots().size() == 1
            && plan.container().filter(it -> it.commit() == Container.Commit.ON_RETURN).isPresent()
            && code.methods().stream()
                .flatMap(method -> CalledNames.in(method.declaration()).stream())
                .noneMatch(Guess.WAITING_METHOD::matches);
    return late ? new Suspects.Found(candidate.reopened(), plan) : suspect;
  }

  private boolean commitsInCode() {
    return code.isTransactional() || code.has(event -> event.calls("commitSync", "commitAsync"));
  }

  /** A commit without arguments covers all that was polled, and an acknowledgment all before it. */
  private boolean commitsWholePolls() {
    return code.events(event ->
            event.calls("commitSync", "commitAsync") || event.is(Operation.Basic.ACKNOWLEDGE))
        .filter(commit ->
            commit.frame().detachments()
                == code.loop().map(loop -> loop.poll().frame().detachments()).orElse(0))
        .flatMap(commit -> code.trace().calls().at(commit.site()))
        .anyMatch(commit -> commit.arguments() == 0);
  }

  /** A transactional producer sends in a transaction, or throws at once. */
  boolean isInTransaction(Site send, Optional<Step> step) {
    if (code.events(event -> event.site().equals(send))
        .filter(event -> step.isEmpty() || search.isAt(step.get(), event))
        .anyMatch(code::isInPlainMode)) {
      return false;
    }
    return code.producersAt(send).anyMatch(producer -> !producer.identities().isEmpty())
        || code.events(event -> event.site().equals(send))
            .anyMatch(event ->
                (step.isEmpty() && !Transactions.around(event.frame()).kafka().isEmpty())
                    || event.has(Event.Trait.PERHAPS_IN_TRANSACTION)
                    || event
                        .as(Event.ClientCall.class)
                        .filter(call -> !call.transactions().isEmpty())
                        .isPresent());
  }
}
