package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the {@code catch} blocks whose {@code try} shows no sign of calling another system. No
 * outage reaches them, so they only skip records that can never be processed, and their finding
 * gets a lower severity.
 */
record LocalFailures(FlowCode code, List<SuspectCandidate> suspects) {

  /** Returns whether such a block causes the loss. A transaction asks for all or nothing. */
  boolean includes(Loss loss) {
    return loss.cause() == Cause.SWALLOWED
        && attemptOf(loss).filter(attempt -> isLocal(attempt, loss.site())).isPresent();
  }

  /** Returns whether {@code handler} goes on after a read of another system has failed. */
  boolean hidesLookup(SuspectCandidate handler) {
    return handler.tolerated().isPresent()
        && code.events(event ->
                event.isWithin(handler.tolerated().get()) && !event.isWithin(handler.site()))
            .anyMatch(event ->
                Accesses.effectOf(event)
                        .filter(it -> it.repetition() == Effect.Repetition.READS_ONLY)
                        .isPresent()
                    || event
                        .as(Event.Unseen.class)
                        .filter(it -> Guess.REMOTE_CALL.matches(it.call()))
                        .isPresent());
  }

  private Optional<Statement.Try> attemptOf(Loss loss) {
    return code.events(event -> event.site().equals(loss.violation().other()))
        .flatMap(failed ->
            Stream.concat(
                Syntax.declaredAround(loss.site(), failed.frame().type()).stream(),
                failed.frame().entered().stream()))
        .filter(method -> method.declaration().site().contains(loss.site()))
        .flatMap(method -> method.declaration().body().stream())
        .flatMap(body -> TreeWalk.find(Statement.Try.class, body))
        .filter(it -> it.handlers().stream().anyMatch(each -> each.site().equals(loss.site())))
        .findFirst();
  }

  private boolean isLocal(Statement.Try attempt, Site handler) {
    return !namesOutage(attempt)
        && !code.has(event -> isIn(attempt, event) && reachesOut(event, attempt))
        // The suspect pass also sees work that the interpreter has not got to.
        && suspects.stream()
            .filter(candidate -> candidate.site().equals(handler))
            .flatMap(candidate -> candidate.work().stream())
            .allMatch(work ->
                code.has(event -> event.site().equals(work.site()) && isIn(attempt, event))
                    && (LibraryName.REFLECTIVE_CALL.matches(work.meaning().name())
                        || Guess.LOCAL_SETTER_CALL.matches(work.meaning().name())));
  }

  private static boolean namesOutage(Statement.Try attempt) {
    return attempt.handlers().stream()
        .flatMap(handler -> handler.types().stream())
        .map(TypeName::simpleName)
        .anyMatch(name -> Failures.isOutage(name) && !Failures.isAny(name));
  }

  private static boolean isIn(Statement.Try attempt, Event event) {
    return event.isWithin(attempt.body().site())
        || attempt.resources().stream().anyMatch(it -> event.isWithin(it.site()));
  }

  private boolean reachesOut(Event event, Statement.Try attempt) {
    if (!(event.what() instanceof Event.Unseen call)) {
      return event.isWork()
          || event.what() instanceof Event.ClientCall
          || Accesses.effectOf(event).isPresent();
    } else if (LibraryName.REFLECTIVE_CALL.matches(call.call())) {
      // Beside other work, reflection fills an object. Alone, it calls the handler of the record.
      return code.flow().outputs().isEmpty()
          && !code.has(other -> other.isWork() && !isIn(attempt, other));
    }
    boolean acts = code.trace().meanings().isDropped(event.site());
    return switch (call.risk()) {
      case WORK, SENDS, HOLDS_CLIENT, PAST_A_LIMIT -> true;
      case COMPUTES, EFFECT, EFFECT_IF_DROPPED ->
          Guess.REMOTE_CALL.matches(call.call())
              || (call.risk().isWork(acts) && !Guess.LOCAL_SETTER_CALL.matches(call.call()));
    };
  }
}
