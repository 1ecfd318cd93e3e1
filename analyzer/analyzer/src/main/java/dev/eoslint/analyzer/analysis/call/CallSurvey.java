package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.analysis.call.MethodSteps.Step;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.CallUse;
import dev.eoslint.analyzer.model.DatabaseCommit;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EntityChange;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.SenderEffect;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows each pipeline of a unit to the calls that may change another system. */
public final class CallSurvey {
  /** The number of ways through helpers can be exponential. */
  private static final int MOST_VISITS = 2_000;

  private record Use(Site site, CallMarks.Marks marks) {}

  private final Set<Site> places;
  private final MethodSteps steps;
  private final CallMarks marks;

  private CallSurvey(Set<Site> places, MethodSteps steps, CallMarks marks) {
    this.places = places;
    this.steps = steps;
    this.marks = marks;
  }

  /**
   * Returns the uses of the calls that the facts name.
   *
   * @param mapped gives the statements that files declare for a method
   */
  public static List<CallUse> of(
      FactCollector facts,
      JavaProject project,
      Configurations configurations,
      Function<MethodSymbol, List<String>> mapped) {
    Set<Site> places = placesIn(facts);
    MethodSteps steps = new MethodSteps(project);
    KnownTexts texts = new KnownTexts(new SettingTexts(configurations), steps);
    CallSurvey survey = new CallSurvey(places, steps, new CallMarks(texts, mapped));
    List<CallUse> uses = new ArrayList<>();
    for (FlowFact flow : facts.flows().all()) {
      if (places.stream().anyMatch(place -> isReached(place, flow))) {
        uses.addAll(survey.new Walk(flow).uses());
      }
    }
    Set<Site> met = uses.stream().map(CallUse::site).collect(Collectors.toSet());
    places.stream().filter(place -> !met.contains(place)).flatMap(survey::alone).forEach(uses::add);
    return uses;
  }

  private static boolean isReached(Site place, FlowFact flow) {
    return flow.reached().stream().anyMatch(code -> code.contains(place));
  }

  /** Returns the calls that can be accepted. A flow that was not searched has no such row. */
  private static Set<Site> placesIn(FactCollector facts) {
    List<FlowFact> flows =
        facts.flows().all().stream().filter(flow -> flow.review().isSearched()).toList();
    Stream<Site> effects =
        Stream.<Stream<? extends Action>>of(
                flows.stream().flatMap(it -> it.effects().stream()).map(Flow.SideEffect::effect),
                facts.scopes().stream().flatMap(scope -> scope.actions().stream()),
                facts.seen(EvidentTransaction.class).stream().flatMap(it -> it.effects().stream()),
                facts.seen(SenderEffect.class).stream().map(SenderEffect::effect))
            .flatMap(actions -> actions.filter(Effect.class::isInstance).map(Effect.class::cast))
            .flatMap(effect -> Stream.of(effect.site(), lastOwnCallOf(effect)));
    return Stream.of(
            effects,
            facts.scopes().stream()
                .flatMap(scope -> scope.actions().stream())
                .filter(DatabaseCommit.class::isInstance)
                .map(Action::site),
            flows.stream().flatMap(flow -> flow.grounds().gaps().stream()).map(Grounds.Gap::site),
            facts.seen(UnreadCall.class).stream().map(UnreadCall::site),
            facts.seen(SwitchedOffCall.class).stream().map(SwitchedOffCall::site),
            facts.seen(EntityChange.class).stream().map(EntityChange::site))
        .flatMap(Function.identity())
        .filter(site -> site.isInCode() && site.library().isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Site lastOwnCallOf(Effect effect) {
    return Stream.concat(effect.path().stream().map(CallStep::site), Stream.of(effect.site()))
        .filter(site -> site.library().isEmpty())
        .reduce((outer, inner) -> inner)
        .orElse(effect.site());
  }

  /** Returns the use of a call by what its own method shows. */
  private Stream<CallUse> alone(Site place) {
    return steps.around(place).stream()
        .flatMap(method -> steps.in(method).stream())
        .filter(step -> step.site().equals(place))
        .limit(1)
        .map(step -> marks.of(new Bound(step.code(), Map.of()), step.loops()))
        .map(made -> new CallUse(place, place, made.mark(), made.target(), 1));
  }

  /** All ways of one pipeline to the places, through the methods that it was seen to run. */
  private final class Walk {
    private final Site entry;
    private final ReachedMethods methods;
    private final Set<MethodSymbol> running = new HashSet<>();
    private final Map<Use, Integer> counts = new LinkedHashMap<>();
    private int visits;

    Walk(FlowFact flow) {
      this.entry = flow.entry();
      this.methods = new ReachedMethods(flow.reached(), steps, places);
    }

    List<CallUse> uses() {
      methods.roots().forEach(root -> visit(root, Map.of(), 0));
      List<CallUse> uses = new ArrayList<>();
      counts.forEach((use, times) ->
          uses.add(
              new CallUse(entry, use.site(), use.marks().mark(), use.marks().target(), times)));
      return uses;
    }

    private void visit(MethodSymbol method, Map<Site, List<Bound>> arguments, int loops) {
      if (visits++ > MOST_VISITS || !running.add(method)) {
        return;
      }
      for (Step step : steps.in(method)) {
        Bound code = new Bound(step.code(), arguments);
        int around = loops + step.loops();
        if (places.contains(step.site())) {
          counts.merge(new Use(step.site(), marks.of(code, around)), 1, Integer::sum);
        }
        for (MethodSymbol callee : methods.enteredAt(step)) {
          visit(callee, code.passedTo(callee, steps), around);
        }
      }
      running.remove(method);
    }
  }
}
