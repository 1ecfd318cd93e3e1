package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives a finding the counterexample of the weakness that it reports, so that both tell one story.
 */
final class Counterexamples {
  private final Map<Site, List<Flow>> byCause = new HashMap<>();

  Counterexamples(KafkaApplication application) {
    for (Flow flow : application.flows()) {
      shownIn(flow)
          .map(Grounds.Weakness::site)
          .distinct()
          .forEach(site -> byCause.computeIfAbsent(site, first -> new ArrayList<>()).add(flow));
    }
  }

  private static Stream<Grounds.Weakness> shownIn(Flow flow) {
    return Stream.of(
            Stream.of(flow.grounds(), flow.unseenWork()),
            flow.outputs().stream().map(Flow.Output::grounds),
            flow.effects().stream().map(Flow.SideEffect::grounds))
        .flatMap(each -> each)
        .flatMap(grounds -> grounds.weaknesses().stream())
        .filter(weakness -> !weakness.counterexample().isEmpty());
  }

  /** Listeners that share a helper each have a run of their own through it. */
  private Counterexample of(Problem problem, RuleInfo rule) {
    return FlowPlaces.closestTo(problem, byCause.getOrDefault(problem.site(), List.of())).stream()
        .flatMap(Counterexamples::shownIn)
        .filter(weakness -> weakness.site().equals(problem.site()))
        .filter(weakness -> !rule.showsDuplicate() || weakness.harm() != Grounds.Harm.LOSS)
        .map(Grounds.Weakness::counterexample)
        .findFirst()
        .orElse(Counterexample.NONE);
  }

  /**
   * Leaves out the defaults of a container, which no run shows: one at the same listener has
   * another cause.
   */
  List<Problem> addedTo(List<Problem> problems, Rule rule) {
    RuleInfo info = rule.getClass().getAnnotation(RuleInfo.class);
    if (info == null || !info.showsFailure()) {
      return problems;
    }
    return problems.stream()
        .map(problem ->
            problem.counterexample().isEmpty()
                    && !problem.circumstances().contains(Circumstance.CONTAINER_DEFAULT)
                ? problem.withCounterexample(of(problem, info))
                : problem)
        .toList();
  }
}
