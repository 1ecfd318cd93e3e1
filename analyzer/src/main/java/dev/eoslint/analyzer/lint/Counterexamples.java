package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives a finding the counterexample of the weakness that it reports, so that both tell one story.
 */
final class Counterexamples {
  private final Map<Site, Counterexample> byCause = new HashMap<>();

  Counterexamples(KafkaApplication application) {
    application.flows().stream()
        .flatMap(
            flow ->
                Stream.of(
                    Stream.of(flow.grounds(), flow.unseenWork()),
                    flow.outputs().stream().map(Flow.Output::grounds),
                    flow.effects().stream().map(Flow.SideEffect::grounds)))
        .flatMap(each -> each)
        .flatMap(grounds -> grounds.weaknesses().stream())
        .filter(weakness -> !weakness.counterexample().isEmpty())
        .forEach(weakness -> byCause.putIfAbsent(weakness.site(), weakness.counterexample()));
  }

  List<Problem> addedTo(List<Problem> problems, Rule rule) {
    RuleInfo info = rule.getClass().getAnnotation(RuleInfo.class);
    if (info == null || !info.showsFailure()) {
      return problems;
    }
    return problems.stream()
        .map(
            problem ->
                problem.counterexample().isEmpty()
                    ? problem.withCounterexample(
                        byCause.getOrDefault(problem.site(), Counterexample.NONE))
                    : problem)
        .toList();
  }
}
