package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.CallMeanings.UncheckedInsert;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the work that is lost when the row of an aborted attempt stays, and each retry fails on its
 * unique key.
 */
record BlockedRetries(FlowCode code, Search search) {

  /** Adds what is lost to {@code effect}, if a retry gets to it and fails there. */
  void addTo(Effect effect, Event event, FlowFacts flows) {
    // A reactive insert is at the site of its own guard, and its effect at the end of the chain.
    UncheckedInsert insert =
        Stream.concat(
                Stream.of(event.site()), effect.evidence().stream().map(IdempotencyEvidence::site))
            .filter(event.site()::contains)
            .flatMap(site ->
                code.trace().meanings().uncheckedInsertAt(Place.of(site, event.frame())).stream())
            .findFirst()
            .orElse(null);
    if (insert == null
        || (insert.afterLookup() && !isReachedAgain(effect, event))
        || effect.basis() == Basis.UNKNOWN_GUARD
        || !runsAgain(effect, event)) {
      return;
    }
    ViolationPath path = new ViolationPath(code, event, insert.rejection());
    if (path.failsRecord() && (effect.failsOnRetry() || path.futileHandler().isPresent())) {
      // An abort discards the sends before the insert too.
      Optional<IdempotencyEvidence> lost =
          first(Event::isSend, "the Kafka send is never committed")
              .or(() ->
                  insert.marksEvent() || insert.afterLookup()
                      ? Optional.empty()
                      : otherWork(event));
      Stream.concat(path.futileHandler().stream(), lost.stream())
          .forEach(found -> flows.guards(event.site(), event.frame().path(), found));
    }
  }

  /** Returns whether the search has seen a retry pass the lookups before an insert. */
  private boolean isReachedAgain(Effect effect, Event event) {
    return Stream.concat(
            search.violationsOf(event).filter(each -> each.cause() == Violation.Cause.REDELIVERED),
            search
                .violations()
                .filter(each -> each.site().equals(effect.site()) && search.failsOnUniqueKey(each)))
        .anyMatch(each -> each.doubt().isEmpty());
  }

  private boolean runsAgain(Effect effect, Event event) {
    return effect.failsOnRetry()
        || (effect.repetition() != Effect.Repetition.UNDECIDED
            && WriteJudge.runsAgain(effect.site(), effect.evidence())
            && search.guardOf(event).filter(check -> !check.equals(effect.site())).isEmpty());
  }

  /** A batch can come again with further records. */
  private Optional<IdempotencyEvidence> otherWork(Event insert) {
    return first(
            write -> commitsLater(write, insert), "a later write that had failed is never made")
        .or(() ->
            search
                .pipeline()
                .flatMap(Search.Part::container)
                .filter(Container::batch)
                .map(
                    batch -> blocked(batch.site(), "the other records of the batch fail with it")));
  }

  private static boolean commitsLater(Event write, Event insert) {
    Optional<UnitOfWork> transaction = UnitOfWork.around(insert.frame());
    return write.order() > insert.order()
        && !write.site().equals(insert.site())
        && Accesses.effectOf(write)
            .filter(effect -> effect.repetition() != Effect.Repetition.READS_ONLY)
            .isPresent()
        && (transaction.isEmpty() || !transaction.equals(UnitOfWork.around(write.frame())));
  }

  private Optional<IdempotencyEvidence> first(Predicate<Event> work, String loss) {
    return code.events(work.and(event -> !event.frame().handlesException()))
        .findFirst()
        .map(event -> blocked(event.site(), loss));
  }

  private static IdempotencyEvidence blocked(Site work, String loss) {
    return new IdempotencyEvidence(work, loss, false, IdempotencyEvidence.Kind.BLOCKED_WORK);
  }
}
