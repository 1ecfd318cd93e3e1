package dev.eoslint.reports;

import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Counterexample.Kind;
import dev.eoslint.analyzer.model.Counterexample.Step;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The steps, calls and related places that a message prints. */
record Background(Counterexample steps, List<RelatedSite> calls, List<RelatedSite> related) {

  static Background whole(Finding finding) {
    return new Background(finding.counterexample(), finding.path(), finding.related());
  }

  /** Returns only what adds to the heading, the places and the why of a message. */
  static Background brief(FindingGroup group) {
    if (group.cause().isPresent()) {
      return new Background(Counterexample.NONE, List.of(), List.of());
    }
    Finding finding = group.first();
    List<Step> steps = finding.counterexample().steps();
    List<RelatedSite> related = new ArrayList<>(finding.related());
    related.removeIf(
        place -> group.places().stream().anyMatch(each -> each.site().equals(place.site())));
    Map<String, Integer> alike = new HashMap<>();
    related.removeIf(
        place -> alike.merge(place.label(), 1, Integer::sum) > FindingGroup.LISTED_PLACES);
    if (!steps.isEmpty()
        && !retryAddsNoPlace(steps, related)
        && !onlyHandlesAFault(steps, finding.site())) {
      related.removeIf(place -> steps.stream().anyMatch(it -> sameLine(it.site(), place.site())));
      return new Background(finding.counterexample(), List.of(), related);
    }
    if (related.isEmpty()) {
      steps.stream()
          .filter(step -> step.kind() == Kind.HARM && !sameLine(step.site(), finding.site()))
          .forEach(harm -> related.add(new RelatedSite(harm.site(), harm.text())));
    }
    if (related.isEmpty()) {
      finding.path().stream().findFirst().ifPresent(related::add);
    }
    return new Background(Counterexample.NONE, List.of(), related);
  }

  /** Returns whether the run starts over, and passes only related places on its way to the harm. */
  private static boolean retryAddsNoPlace(List<Step> steps, List<RelatedSite> related) {
    int retry = steps.stream().map(Step::kind).toList().lastIndexOf(Kind.RECOVERY);
    return retry > 0
        && steps.get(retry).site().equals(steps.get(0).site())
        && steps.stream()
            .skip(retry + 1L)
            .filter(step -> step.kind() != Kind.HARM)
            .allMatch(
                step -> related.stream().anyMatch(place -> sameLine(place.site(), step.site())));
  }

  /** Returns whether the reported code handles a fault, and nothing is tried again. */
  private static boolean onlyHandlesAFault(List<Step> steps, Site reported) {
    return steps.stream().noneMatch(step -> step.kind() == Kind.RECOVERY)
        && IntStream.range(1, steps.size() - 1)
            .anyMatch(index ->
                steps.get(index - 1).kind() == Kind.FAULT
                    && sameLine(steps.get(index).site(), reported));
  }

  private static boolean sameLine(Site one, Site other) {
    return one.file().equals(other.file()) && one.startLine() == other.startLine();
  }
}
