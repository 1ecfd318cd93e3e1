package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.RetryContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@link RetryContext} of a flow: the shapes in which the usual advice would do harm. */
record RetrySurvey(FlowCode code, Search search) {
  private static final Set<Violation.Cause> SWALLOWED =
      Set.of(Violation.Cause.SWALLOWED, Violation.Cause.SWALLOWED_IN_TRANSACTION);

  private record Call(Effect effect, Frame frame) {
    Stream<Site> way() {
      return Stream.concat(frame.path().stream().map(CallStep::site), Stream.of(effect.site()));
    }

    String client() {
      return effect.call().substring(0, effect.call().lastIndexOf('.') + 1);
    }
  }

  RetryContext find() {
    List<Call> adding =
        code.events(event -> event.what() instanceof Event.Judged)
            .flatMap(event ->
                Accesses.effectOf(event).map(effect -> new Call(effect, event.frame())).stream())
            .filter(call ->
                call.effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT
                    && !call.effect.kind().domain().remembers())
            .toList();
    return new RetryContext(
        adding.stream().flatMap(request -> compensationsOf(request, adding)).distinct().toList(),
        adding.stream()
            .filter(call -> call.effect.isUnguarded())
            .flatMap(RetrySurvey::handlersInLoop)
            .distinct()
            .toList(),
        removals(),
        byHandler(this::outerHandler),
        byHandler(this::failureEvent));
  }

  /** Returns a place for each catch block that swallows a failure, given its {@code try}. */
  private Map<Site, Site> byHandler(Function<Statement.Try, Optional<Site>> placeOf) {
    Set<Site> swallowing =
        search
            .violations()
            .filter(loss -> SWALLOWED.contains(loss.cause()))
            .map(Violation::site)
            .collect(Collectors.toSet());
    if (swallowing.isEmpty()) {
      return Map.of();
    }
    Map<Site, Site> places = new HashMap<>();
    code.methods().stream()
        .flatMap(method -> method.find(Statement.Try.class))
        .forEach(attempt ->
            attempt.handlers().stream()
                .map(Statement.Catch::site)
                .filter(swallowing::contains)
                .forEach(handler ->
                    placeOf.apply(attempt).ifPresent(place -> places.put(handler, place))));
    return places;
  }

  /**
   * Returns a catch-all around a {@code try}. That of a poll loop is left out, since it may abort.
   */
  private Optional<Site> outerHandler(Statement.Try attempt) {
    return code.events(event -> code.loop().isEmpty() && event.isWithin(attempt.site()))
        .limit(1)
        .flatMap(event ->
            Stream.concat(
                    Occurrence.of(event).way().stream()
                        .takeWhile(call -> !attempt.site().contains(call)),
                    Stream.of(attempt.site()))
                .flatMap(site -> handlersAt(site, event.frame())))
        .filter(outer -> !attempt.site().contains(outer.site()))
        .filter(outer -> outer.types().stream().anyMatch(it -> Failures.isAny(it.simpleName())))
        .filter(outer -> !Syntax.alwaysThrows(outer.body()))
        .map(Statement.Catch::site)
        .findFirst();
  }

  private Optional<Site> failureEvent(Statement.Try attempt) {
    return code.events(event ->
            event.isSend() && event.frame().handlesException() && event.isWithin(attempt.site()))
        .filter(any -> code.isTransactional())
        .map(Event::site)
        .findFirst();
  }

  private static Stream<RetryContext.Compensation> compensationsOf(Call request, List<Call> all) {
    return all.stream()
        .filter(undo ->
            undo.frame.handlesException()
                && undo.client().equals(request.client())
                && !undo.effect.site().equals(request.effect.site()))
        .filter(undo ->
            handlersOf(request)
                .anyMatch(handler ->
                    Syntax.alwaysThrows(handler.body())
                        && undo.way().anyMatch(handler.body().site()::contains)))
        .map(undo -> new RetryContext.Compensation(request.effect, undo.effect.site()));
  }

  private static Stream<Statement.Catch> handlersOf(Call call) {
    return call.way().flatMap(site -> handlersAt(site, call.frame));
  }

  private static Stream<Statement.Catch> handlersAt(Site site, Frame frame) {
    return Syntax.methodAround(site, frame).stream()
        .flatMap(method -> Syntax.handlersAround(site, method))
        .filter(handler -> site.compareTo(handler.site()) < 0);
  }

  /**
   * The handler may be in a method that the loop calls. A loop over the records has no earlier
   * elements of its record.
   */
  private static Stream<Site> handlersInLoop(Call call) {
    return call.frame.innermost(Frame.Iteration.class).stream()
        .filter(round ->
            round.element().filter(type -> type.simpleName().equals("ConsumerRecord")).isEmpty())
        .map(Frame.Iteration::loop)
        .flatMap(loop ->
            call.way()
                .dropWhile(site -> !loop.contains(site))
                .flatMap(site ->
                    handlersAt(site, call.frame)
                        .map(Statement.Catch::site)
                        .filter(handler -> loop.contains(handler) || !loop.contains(site))));
  }

  private Map<Site, Site> removals() {
    return search
        .violations()
        .filter(
            loss -> loss.cause() == Violation.Cause.MARKED_EARLY && search.removesAt(loss.other()))
        .collect(Collectors.toMap(Violation::site, Violation::other, (first, next) -> first));
  }
}
