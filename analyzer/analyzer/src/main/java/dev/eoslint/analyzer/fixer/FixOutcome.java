package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What fixing did, or would do.
 *
 * @param fixed the findings that are gone, in their natural order
 * @param skipped the findings whose fix was not applied although it was asked for, in that order
 * @param changes the files with their new texts, in the order of their paths
 * @param failures why files were left alone, by their paths
 * @param remaining the analysis of the fixed project
 */
public record FixOutcome(
    List<Fixed> fixed,
    List<Skipped> skipped,
    List<FileChange> changes,
    Map<String, String> failures,
    LintResult remaining) {

  /** Copies the collections. */
  public FixOutcome {
    fixed = fixed.stream().sorted(Comparator.comparing(Fixed::finding)).toList();
    skipped = skipped.stream().sorted(Comparator.comparing(Skipped::finding)).toList();
    changes = List.copyOf(changes);
    failures = Collections.unmodifiableMap(new TreeMap<>(failures));
  }

  /** A finding and the fix that removed it. */
  public record Fixed(Finding finding, Fix fix) {}

  /**
   * A finding that stays.
   *
   * @param reason a clause about its fix, such as {@code "it would not remove the finding"}
   */
  public record Skipped(Finding finding, String reason) {}
}
