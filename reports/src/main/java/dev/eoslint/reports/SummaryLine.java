package dev.eoslint.reports;

import static dev.eoslint.reports.Wording.counted;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.lint.Coverage;
import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.KnownFindings;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The last two lines of a run: what was analyzed, and what was found. */
final class SummaryLine {

  /** The start of a sentence on a run with an unread file or an internal error. */
  static final String PART_NOT_CHECKED = "Part of the project was not checked";

  private SummaryLine() {}

  /**
   * Returns the summary.
   *
   * @param elapsed how long the run took; omitted when empty
   */
  static String of(LintResult result, Optional<Duration> elapsed, Commands commands) {
    return of(result, MessageCounts.byCause(result), elapsed, commands);
  }

  /** Returns the summary of a report with its own kind of messages. */
  static String of(
      LintResult result, MessageCounts counts, Optional<Duration> elapsed, Commands commands) {
    StringBuilder line = new StringBuilder(analyzed(result, elapsed));
    line.append(understood(result)).append('\n').append(outcome(result, counts));
    line.append(whatElseToLookFor(result, commands));
    if (result.incomplete()) {
      line.append(" " + PART_NOT_CHECKED + ".");
    }
    worst(result)
        .ifPresent(
            finding -> line.append(" To learn more: ").append(commands.explain(finding.rule())));
    return line.toString();
  }

  /** Returns how many findings have an automatic fix; empty if none has. */
  static Optional<String> ofFixes(LintResult result, Commands commands) {
    List<Fix> fixes =
        result.findings().stream()
            .flatMap(finding -> result.fixes().applicableTo(finding).stream())
            .toList();
    int safe = (int) fixes.stream().filter(Fix::isSafe).count();
    int unsafe = fixes.size() - safe;
    if (fixes.isEmpty()) {
      return Optional.empty();
    } else if (safe == 0) {
      return Optional.of(
          counted(unsafe, "finding")
              + " fixable with '"
              + commands.fix()
              + " "
              + commands.unsafe()
              + "'.");
    }
    String more = unsafe == 0 ? "" : ", " + unsafe + " more with " + commands.unsafe();
    return Optional.of(
        counted(safe, "finding") + " fixable with '" + commands.fix() + "'" + more + ".");
  }

  /** Returns the gaps counted by kind: {@code unsupported language (2), unseen code (1)}. */
  static String ofGaps(List<CoverageGap> gaps) {
    Map<CoverageGap.Kind, Long> counts =
        gaps.stream()
            .collect(Collectors.groupingBy(CoverageGap::kind, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .map(kind -> Wording.of(kind.getKey()).replace('-', ' ') + " (" + kind.getValue() + ")")
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the sentence that counts the gaps which a log has left out; empty if there are none.
   *
   * @param all the gaps of the run, of which the log has listed the others
   */
  static Optional<String> ofUnlisted(List<CoverageGap> unlisted, List<CoverageGap> all) {
    String lead = unlisted.size() < all.size() ? "Also not checked: " : "Not checked: ";
    return unlisted.isEmpty() ? Optional.empty() : Optional.of(lead + ofGaps(unlisted) + ".");
  }

  private static String understood(LintResult result) {
    Coverage coverage = result.coverage();
    List<String> parts = new ArrayList<>();
    addCount(parts, coverage.producers(), "producer");
    addCount(parts, coverage.consumers(), "consumer");
    addCount(parts, coverage.streamsApplications(), "Streams application");
    if (coverage.pipelines() > 0) {
      parts.add(counted(coverage.pipelines(), "pipeline") + withoutVerdict(result));
    }
    if (parts.isEmpty()) {
      boolean looksClean = result.summary().usesKafka() && result.findings().isEmpty();
      return looksClean ? " Recognized no Kafka clients." : "";
    }
    String partlyKnown =
        coverage.partlyKnownClients() == 0
            ? ""
            : "; the settings of "
                + counted(coverage.partlyKnownClients(), "client")
                + " are not fully known";
    return " Checked " + String.join(", ", parts) + partlyKnown + ".";
  }

  private static String withoutVerdict(LintResult result) {
    int unknown = result.coverage().unknownPipelines();
    return unknown == 0 ? "" : " (" + unknown + " with an unknown guarantee)";
  }

  private static String analyzed(LintResult result, Optional<Duration> elapsed) {
    int files = result.summary().javaFiles() + result.summary().configurationFiles();
    String time = elapsed.map(taken -> " in " + seconds(taken) + " s").orElse("");
    return "Analyzed " + counted(files, "file") + time + ".";
  }

  /** Rounds to tenths. A formatter would read the data of locales, at the end of every run. */
  private static String seconds(Duration taken) {
    long tenths = Math.round(taken.toMillis() / 100.0);
    return tenths / 10 + "." + tenths % 10;
  }

  /** Returns the sentences that count the open and the accepted findings. */
  static String outcome(LintResult result, MessageCounts counts) {
    boolean allChecked =
        result.coverage().gaps().isEmpty() && result.coverage().mainChecks().unchecked().isEmpty();
    if (allChecked && !result.summary().usesKafka() && result.findings().isEmpty()) {
      return "Nothing here uses Kafka, so there was nothing to check.";
    }
    List<String> parts = new ArrayList<>(counts.phrases());
    KnownFindings known = result.known();
    int outside = result.owners().countOutside();
    if (parts.isEmpty()) {
      String none = known.all().findAny().isPresent() ? "No new findings" : "No findings";
      parts.add(allChecked ? none : none + " in what could be checked");
    }
    if (!result.suppressed().isEmpty()) {
      parts.add(result.suppressed().size() + " suppressed");
    }
    if (!known.baselined().isEmpty()) {
      parts.add(known.baselined().size() + " in the baseline");
    }
    if (!known.preexisting().isEmpty()) {
      parts.add(known.preexisting().size() + " from before this change");
    }
    return String.join(", ", parts)
        + "."
        + (outside == 0
            ? ""
            : " Other parts of the project have %s.".formatted(counted(outside, "finding")));
  }

  /** Returns a blank and a sentence on the findings that only another option gives, or nothing. */
  static String whatElseToLookFor(LintResult result, Commands commands) {
    Severity minimum = result.summary().minimumSeverity();
    if (minimum == Severity.INFO) {
      return underStrict(result, commands);
    }
    return result.summary().usesKafka() ? below(minimum, commands) : "";
  }

  private static String below(Severity minimum, Commands commands) {
    String lower = minimum == Severity.ERROR ? "Warnings and infos" : "Infos";
    return " %s were not looked for; see them with %s.".formatted(lower, commands.everySeverity());
  }

  private static String underStrict(LintResult result, Commands commands) {
    boolean partial = !result.coverage().partialRules().isEmpty();
    int lowered = result.countLowered();
    if (lowered == 0) {
      return partial ? " With %s, the run looks for more.".formatted(commands.strict()) : "";
    }
    return " With %s, the run would %s %s%s."
        .formatted(
            commands.strict(),
            result.gate().failOn() == FailingLevel.WARNING ? "fail on" : "warn about",
            counted(lowered, "more finding"),
            partial ? ", and look for others" : "");
  }

  private static void addCount(List<String> parts, int count, String noun) {
    if (count > 0) {
      parts.add(counted(count, noun));
    }
  }

  private static Optional<Finding> worst(LintResult result) {
    return result.findings().stream()
        .min(Finding.WORST_FIRST.thenComparing(Comparator.naturalOrder()));
  }
}
