package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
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
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the work that is lost when the row of an aborted attempt stays, and each retry fails on its
 * unique key.
 */
record BlockedRetries(FlowCode code, Search search) {

  private static final Set<String> SUPERTYPES_OF_VIOLATION =
      Set.of("Throwable", "Exception", "RuntimeException", "DataAccessException", "SQLException");

  void addTo(FlowFacts flows) {
    code.events(event -> blocksRetry(event, flows))
        .forEach(
            insert ->
                lostWork(insert)
                    .ifPresent(work -> flows.guards(insert.site(), insert.frame().path(), work)));
  }

  private boolean blocksRetry(Event event, FlowFacts flows) {
    return event.what() instanceof Event.Judged
        && code.trace().meanings().isUncheckedInsert(Place.of(event.site(), event.frame()))
        && !recovers(event)
        && Accesses.effectOf(event)
            .map(flows::withGuard)
            .filter(effect -> effect.basis() == Basis.CODE && effect.failsOnRetry())
            .isPresent();
  }

  /**
   * An abort discards the sends before the insert too. A batch can come again with further records.
   */
  private Optional<IdempotencyEvidence> lostWork(Event insert) {
    return first(Event::isSend, "the Kafka send is never committed")
        .or(
            () ->
                first(
                    write -> commitsLater(write, insert),
                    "a later write that had failed is never made"))
        .or(
            () ->
                search
                    .pipeline()
                    .flatMap(Search.Part::container)
                    .filter(Container::batch)
                    .map(
                        batch ->
                            blocked(batch.site(), "the other records of the batch fail with it")));
  }

  private static boolean recovers(Event insert) {
    return CallStack.around(insert.site(), insert.frame()).stream()
        .flatMap(CallStack.Enclosing::recoveringHandlers)
        .flatMap(handler -> handler.types().stream())
        .anyMatch(caught -> SUPERTYPES_OF_VIOLATION.contains(caught.simpleName()));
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
