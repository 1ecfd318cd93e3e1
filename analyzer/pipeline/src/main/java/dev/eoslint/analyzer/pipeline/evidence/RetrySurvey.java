package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.RetryContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@link RetryContext} of a flow: the shapes in which the usual advice would do harm. */
record RetrySurvey(FlowCode code, Search search) {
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
        removals());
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
