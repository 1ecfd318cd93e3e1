package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.List;
import java.util.Optional;

/**
 * Finds the effects that only a duplicate check clears, although the search has not seen it stop a
 * redelivery.
 */
record UnconfirmedChecks(FlowCode code, Search search) {
  void addTo(FlowFacts flows) {
    code.events(event -> event.what() instanceof Event.Judged)
        .forEach(event ->
            Accesses.effectOf(event)
                .map(flows::withGuard)
                .flatMap(UnconfirmedChecks::checkOf)
                .filter(check ->
                    !search.skipsRedelivery(event)
                        && !(isClaim(check) && search.reaches(event))
                        && !isCoveredUnreached(event, check))
                .ifPresent(check ->
                    flows.guards(event.site(), event.frame().path(), doubtOf(check, event))));
  }

  /** A check whose store is not seen cannot be simulated, and is an assumption of the verdict. */
  private static Optional<IdempotencyEvidence> checkOf(Effect effect) {
    List<IdempotencyEvidence> guards =
        effect.evidence().stream().filter(IdempotencyEvidence::accepted).toList();
    return guards.stream()
            .allMatch(each ->
                each.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK
                    && each.domain().isPresent())
        ? guards.stream().findFirst()
        : Optional.empty();
  }

  /**
   * Returns whether the search has not got to a write, but has seen its check stop a redelivery at
   * a mark of the same database transaction. A claim is its own mark.
   */
  private boolean isCoveredUnreached(Event write, IdempotencyEvidence check) {
    Optional<UnitOfWork> transaction = UnitOfWork.around(write.frame());
    return !search.reaches(write)
        && transaction.isPresent()
        && isRelational(write)
        && code.has(mark ->
            mark.what() instanceof Event.Judged
                && isRelational(mark)
                && UnitOfWork.around(mark.frame()).equals(transaction)
                && (search.guardOf(mark).equals(Optional.of(check.site()))
                    || (mark.site().equals(check.site()) && isClaim(check) && search.reaches(mark)))
                && search.violationsOf(mark).allMatch(each -> each.cause().loses()));
  }

  private static boolean isRelational(Event write) {
    return Accesses.effectOf(write)
        .filter(effect -> effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE)
        .isPresent();
  }

  /** A call such as {@code setIfAbsent} changes its own answer. */
  private boolean isClaim(IdempotencyEvidence check) {
    CallMeanings meanings = code.trace().meanings();
    return meanings
        .accesses()
        .filter(place -> place.site().equals(check.site()))
        .flatMap(place -> meanings.checkAt(place).stream())
        .anyMatch(Step.Check::claims);
  }

  private IdempotencyEvidence doubtOf(IdempotencyEvidence check, Event effect) {
    return new IdempotencyEvidence(
        check.site(),
        search.reaches(effect)
            ? "the lookup before it was not seen to give a retry another answer"
            : "eoslint could not simulate the way from the duplicate check to this call",
        false,
        IdempotencyEvidence.Kind.UNCONFIRMED_CHECK);
  }
}
