package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Folds a warning into the finding of another rule that {@linkplain RepeatedCauses reports its
 * cause}. It stays a part with its own rule, so it stands alone again once that one is accepted.
 */
final class Repetitions {

  private final RepeatedCauses causes;
  private final Map<String, List<Finding>> byRule;

  /** Takes the open findings, none of them folded yet. */
  Repetitions(List<Finding> open, RepeatedCauses causes) {
    this.causes = causes;
    this.byRule = open.stream().sorted().collect(Collectors.groupingBy(Finding::rule));
  }

  /** Returns the finding that takes this one in. A failing finding never goes into a milder one. */
  Optional<Finding> causeOf(Finding finding) {
    if (finding.strictSeverity() != Severity.WARNING) {
      return Optional.empty();
    }
    return RepeatedCauses.causesOf(finding.rule()).stream()
        .flatMap(rule -> byRule.getOrDefault(rule, List.of()).stream())
        .filter(cause -> Finding.WORST_FIRST.compare(cause, finding) <= 0)
        .filter(cause -> causes.repeats(finding, cause))
        .findFirst()
        .map(cause -> causeOf(cause).orElse(cause));
  }

  /** Returns the first of some findings, with the places and rules of the others. */
  static Finding folded(List<Finding> parts) {
    String rule = parts.get(0).rule();
    Finding own = FindingMaker.folded(parts.stream().filter(it -> it.rule().equals(rule)).toList());
    List<Finding> others = parts.stream().filter(part -> !part.rule().equals(rule)).toList();
    if (others.isEmpty()) {
      return own;
    }
    List<RelatedSite> related = new ArrayList<>(own.related());
    others.stream()
        .filter(other -> !other.site().equals(own.site()))
        .forEach(other -> related.add(new RelatedSite(other.site(), "has the same cause")));
    // Some formats have no related places.
    String rules =
        others.stream().map(Finding::rule).distinct().collect(Collectors.joining(" and "));
    String why = "%s This is also the cause of %s.".formatted(own.why(), rules).strip();
    return own.retold(related, why, own.counterexample(), parts);
  }
}
