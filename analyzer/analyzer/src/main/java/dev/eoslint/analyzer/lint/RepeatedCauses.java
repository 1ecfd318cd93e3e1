package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.List;
import java.util.Set;

/**
 * Tells when the findings of two rules have one cause. Sharing a place is not enough: a consumer
 * can lack two settings, and a call can be both repeated and lost.
 */
record RepeatedCauses(MissingLines missingLines) {

  /** What shows that the two findings mean the same code. */
  private enum Link {
    /** Both are at one call, handler or setting. */
    PLACE,
    /** The repetition names the place of the cause. */
    REFERENCE,
    /** The same added line of configuration settles both. */
    LINE
  }

  /** A finding of {@code rule} repeats one of {@code cause} to which it has this link. */
  private record Pair(String rule, String cause, Link link) {}

  private static final List<Pair> PAIRS =
      List.of(
          new Pair("abort-on-fatal-error", "commit-timeout-then-abort", Link.PLACE),
          new Pair("commit-before-processing", "offsets-not-in-transaction", Link.PLACE),
          new Pair("duplicate-check-skips-send", "duplicate-check-skips-work", Link.REFERENCE),
          new Pair("failure-skipped-then-committed", "error-swallowed-in-transaction", Link.PLACE),
          new Pair("transactional-topic-read-uncommitted", "pipeline-reads-uncommitted", Link.LINE),
          new Pair(
              "transactional-topic-read-uncommitted", "pipeline-reads-uncommitted", Link.PLACE));

  /** Returns the rules whose findings one of {@code rule} can repeat. */
  static List<String> causesOf(String rule) {
    return PAIRS.stream()
        .filter(pair -> pair.rule().equals(rule))
        .map(Pair::cause)
        .distinct()
        .toList();
  }

  boolean repeats(Finding finding, Finding cause) {
    return PAIRS.stream()
        .filter(pair -> pair.rule().equals(finding.rule()) && pair.cause().equals(cause.rule()))
        .anyMatch(pair -> holds(pair.link(), finding, cause));
  }

  private boolean holds(Link link, Finding finding, Finding cause) {
    return switch (link) {
      case PLACE -> finding.site().equals(cause.site());
      case REFERENCE ->
          finding.related().stream().map(RelatedSite::site).anyMatch(cause.site()::equals);
      case LINE -> {
        Set<MissingLines.Line> lines = missingLines.of(finding);
        yield !lines.isEmpty() && missingLines.of(cause).containsAll(lines);
      }
    };
  }
}
