package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.aop.Advices;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.lowering.StepClassifier;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Tells the translation of Java into the model checker's program (the lowering) which calls of a
 * pipeline are {@link Step}s, such as sends, writes and commits. It matches each call site with the
 * events that the interpreter has recorded there.
 */
final class FlowStepClassifier implements StepClassifier {
  private final FlowCode code;
  private final Trace trace;
  private final CallActions actions;
  private final Map<Site, Map<List<CallStep>, List<Event>>> bySite = new HashMap<>();
  private final Map<Site, Set<List<CallStep>>> pathsBySite = new HashMap<>();
  private final Map<Place, Optional<Step>> steps = new HashMap<>();
  private final Map<List<Object>, Optional<Step>> closes = new HashMap<>();
  private final Map<Step, Event> events = new LinkedHashMap<>();

  FlowStepClassifier(FlowCode code, Trace trace, Programs.Role role) {
    this.code = code;
    this.trace = trace;
    this.actions = new CallActions(code, trace, role);
    trace.events().forEach(event -> eventsAt(Place.of(event.site(), event.frame())).add(event));
    trace.meanings().accesses().forEach(this::index);
  }

  private void index(Place place) {
    bySite
        .computeIfAbsent(place.site(), site -> new LinkedHashMap<>())
        .putIfAbsent(place.path(), new ArrayList<>());
  }

  private List<Event> eventsAt(Place place) {
    return bySite
        .computeIfAbsent(place.site(), site -> new LinkedHashMap<>())
        .computeIfAbsent(place.path(), path -> new ArrayList<>());
  }

  /** Returns the event behind each step that was asked for. */
  Map<Step, Event> events() {
    return Collections.unmodifiableMap(events);
  }

  @Override
  public Optional<Step> stepAt(Site site, List<CallStep> path) {
    return steps.computeIfAbsent(
        new Place(site, path),
        asked ->
            closest(asked)
                .flatMap(place ->
                    actions
                        .at(place, eventsAt(place))
                        .map(meaning -> step(asked, place, meaning))));
  }

  @Override
  public Optional<Step> closeOf(Site site, List<CallStep> path, String type) {
    Place asked = new Place(site, path);
    return closes.computeIfAbsent(
        List.of(asked, type),
        key ->
            closest(asked)
                .flatMap(place ->
                    actions
                        .closeOf(type, eventsAt(place))
                        .map(meaning -> step(asked, place, meaning))));
  }

  private Step step(Place asked, Place seen, CallActions.Meaning meaning) {
    boolean lazy =
        (trace.meanings().isLazy(seen) && trace.calls().at(seen.site()).findAny().isPresent())
            || (meaning.action() instanceof Step.Unseen
                && meaning
                    .event()
                    .filter(it -> Syntax.givesChain(it.site(), it.frame()))
                    .isPresent());
    Step step = new Step(asked.site(), asked.path(), meaning.name(), lazy, meaning.action());
    meaning.event().ifPresent(event -> events.put(step, event));
    return step;
  }

  /** The interpreter does not run all code in every context in which the checker can reach it. */
  private Optional<Place> closest(Place asked) {
    Set<List<CallStep>> paths = pathsBySite.computeIfAbsent(asked.site(), this::pathsTo);
    return paths.contains(asked.path())
        ? Optional.of(asked)
        : paths.stream()
            .max(
                Comparator.comparingLong(
                    path -> path.stream().filter(asked.path()::contains).count()))
            .map(path -> new Place(asked.site(), path));
  }

  private Set<List<CallStep>> pathsTo(Site site) {
    Set<List<CallStep>> paths = new LinkedHashSet<>(bySite.getOrDefault(site, Map.of()).keySet());
    // What happens on subscription is recorded under the path of the subscriber.
    if (paths.stream().noneMatch(path -> trace.meanings().isLazy(new Place(site, path)))) {
      trace.calls().at(site).forEach(call -> paths.add(call.frame().path()));
    }
    return paths;
  }

  @Override
  public List<AroundAdvice> around(
      MethodSymbol method, Frame frame, Function<MethodSymbol, Routine> lower) {
    return Advices.around(code.advisers(), method, frame, lower);
  }

  @Override
  public List<AroundAdvice> within(Site call, List<Frame.EnclosingScope> added) {
    return Advices.within(trace, call, added);
  }

  @Override
  public Optional<Site> pollLoop() {
    return code.loop().flatMap(PollLoop::site);
  }

  /** A listener that polls for a reply needs what its loop finds. */
  @Override
  public boolean isOtherPipeline(Site loop) {
    return code.isPollLoop(loop)
        && trace.listener().isEmpty()
        && !code.has(event -> event.frame().loops().contains(loop));
  }
}
