package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The findings that a terminal shows: every error and warning, and the first few infos of each
 * rule. Dozens of similar infos would bury the findings that fail the build.
 */
final class ShownFindings {

  private static final int INFOS_PER_RULE = 3;

  private final List<Finding> shown = new ArrayList<>();
  private final Map<String, Integer> omitted = new TreeMap<>();

  ShownFindings(LintResult result, boolean allInfos) {
    Map<String, Set<Object>> messages = new TreeMap<>();
    Predicate<Finding> inReview = ListenerReview.infosIn(result);
    for (Finding finding : result.inReadingOrder()) {
      if (allInfos
          || finding.unfolded().stream().allMatch(inReview)
          || finding.severity() != Severity.INFO
          || admit(finding, messages.computeIfAbsent(finding.rule(), rule -> new HashSet<>()))) {
        shown.add(finding);
      } else {
        omitted.merge(finding.rule(), 1, Integer::sum);
      }
    }
  }

  /** Returns whether an info joins one of its rule's messages, or there is room to add its own. */
  private static boolean admit(Finding info, Set<Object> messages) {
    Object message = info.fixDetails().cause().map(Object.class::cast).orElse(info);
    return messages.contains(message)
        || (messages.size() < INFOS_PER_RULE && messages.add(message));
  }

  /** Returns them in reading order. */
  List<Finding> list() {
    return List.copyOf(shown);
  }

  /** Returns the line that counts the others and says how to see them; empty if there are none. */
  Optional<String> countOfOmitted(Commands commands) {
    if (omitted.isEmpty()) {
      return Optional.empty();
    }
    int count = omitted.values().stream().mapToInt(Integer::intValue).sum();
    String byRule =
        omitted.entrySet().stream()
            .map(each -> each.getKey() + ": " + each.getValue())
            .collect(Collectors.joining(", "));
    return Optional.of(
        "Not shown: %s (%s). To list all, run %s."
            .formatted(Wording.counted(count, "more info"), byRule, commands.allInfos()));
  }
}
