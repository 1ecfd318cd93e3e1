package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** What a user has to change for a run to pass, the most severe first. */
record FailingCauses(List<FindingGroup> groups) {

  private static final int MOST_NAMED = 10;

  static FailingCauses of(LintResult result) {
    return new FailingCauses(
        FindingGroup.of(
            result.findings().stream()
                .filter(result.gate()::fails)
                .sorted(Finding.WORST_FIRST)
                .toList(),
            new Sources(result)));
  }

  /** Returns how to name the place of a cause, so that it differs from those of the others. */
  ShortPlaces places(FindingGroup cause) {
    return new ShortPlaces(cause.site(), groups.stream().map(FindingGroup::site).toList());
  }

  /** Returns a line for each of the first causes, and one that counts any others. */
  List<String> lines(Function<FindingGroup, String> line) {
    List<String> lines = new ArrayList<>(groups.stream().limit(MOST_NAMED).map(line).toList());
    if (groups.size() > MOST_NAMED) {
      lines.add("  and %s more".formatted(groups.size() - MOST_NAMED));
    }
    return lines;
  }
}
