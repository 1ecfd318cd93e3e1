package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.EffectCallers.Caller;
import dev.eoslint.analyzer.rule.Finding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which findings are known, from what the baseline and the merge base say together. */
final class Acceptance {

  private final BaselineMatch match;
  private final MergeBaseRun.Outcome earlier;
  private final boolean hasMergeBase;
  private final Predicate<String> reported;

  /** The findings whose entries were already stale in the merge base. */
  private final Set<Finding> returned;

  Acceptance(
      BaselineMatch match,
      MergeBaseRun.Outcome earlier,
      boolean hasMergeBase,
      Predicate<String> reported) {
    this.match = match;
    this.earlier = earlier;
    this.hasMergeBase = hasMergeBase;
    this.reported = reported;
    // An entry that the change itself adds is a decision to accept the finding.
    this.returned =
        match.acceptedBy(earlier.baseline()).stream()
            .filter(this::isIntroduced)
            .collect(Collectors.toUnmodifiableSet());
  }

  private boolean isIntroduced(Finding finding) {
    return earlier.introduced().contains(finding)
        || (!match.namedCallers(finding).isEmpty() && hasNewCaller(finding));
  }

  private boolean hasNewCaller(Finding finding) {
    return firstSelected(earlier.addedCallers().getOrDefault(finding, List.of())).isPresent();
  }

  boolean isBaselined(Finding finding) {
    if (!hasMergeBase) {
      return match.accepts(finding);
    }
    // The merge base tells what an entry of an earlier release does not.
    return !returned.contains(finding)
        && (match.acceptsForCertain(finding)
            || (match.accepts(finding) && earlier.preexisting().contains(finding))
            || (match.acceptsUnedited(finding) && !earlier.worsened().contains(finding)));
  }

  /** Returns the findings that only the merge base makes known. */
  List<Finding> preexisting() {
    return earlier.preexisting().stream()
        .filter(finding -> !match.accepts(finding) && !hasNewCaller(finding))
        .sorted()
        .toList();
  }

  /** Returns the pipelines for which an old finding is new. */
  Map<Finding, List<Caller>> addedCallers() {
    return hasMergeBase ? earlier.addedCallers() : match.addedCallers();
  }

  /** Returns the wording of each old finding that is reported all the same. */
  Map<Finding, Finding> reopened() {
    Map<Finding, Finding> found = new HashMap<>();
    returned.stream()
        .filter(match::acceptsForCertain)
        .forEach(finding -> found.put(finding, ReopenedFindings.returned(finding)));
    addedCallers()
        .forEach((finding, callers) ->
            firstSelected(callers)
                .ifPresent(caller -> found.put(finding, ReopenedFindings.ofCaller(caller))));
    return found;
  }

  private Optional<Caller> firstSelected(List<Caller> callers) {
    return callers.stream().filter(caller -> caller.isSelected(reported)).findFirst();
  }
}
