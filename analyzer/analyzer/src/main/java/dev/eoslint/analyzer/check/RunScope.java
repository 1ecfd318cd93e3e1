package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.SiblingRules;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides whether a run would have seen the finding of a baseline entry if it still existed. */
final class RunScope {

  /** Its findings disappear when the suppressed rule does not run. */
  static final String UNUSED_SUPPRESSION = "unused-suppression";

  private final LintResult result;
  private final RuleCatalogue catalogue;
  private final Predicate<FindingKey> reported;
  private final Set<String> rules;
  private final Set<String> partial;
  private final LintSettings settings;
  private final boolean complete;
  private final Severity minimum;

  RunScope(
      LintResult result,
      RuleCatalogue catalogue,
      LintSettings settings,
      Predicate<String> reported) {
    this.result = result;
    this.catalogue = catalogue;
    this.minimum = settings.minimumSeverity();
    this.complete = isComplete(result);
    this.settings = settings;
    this.reported =
        entry ->
            reported.test(entry.file())
                && catalogue.reportsIn(entry.rule(), entry.file(), settings);
    this.rules =
        result.rules().stream()
            .map(RuleDescription::name)
            .collect(Collectors.toCollection(HashSet::new));
    // The finding of an entry can also be one that another rule has taken over.
    this.partial =
        result.coverage().partialRules().stream()
            .map(SiblingRules::generalOf)
            .collect(Collectors.toCollection(HashSet::new));
    if (!partial.isEmpty()) {
      partial.add(UNUSED_SUPPRESSION);
    }
    boolean allRan =
        catalogue.onByDefault().stream()
            .allMatch(rule -> rules.contains(rule) || rule.equals(MainCheckAccount.RULE));
    if (!allRan || minimum != Severity.INFO) {
      rules.remove(UNUSED_SUPPRESSION);
    }
    // A main check that is left out of this run has no undecided items.
    if (settings.selective()
        && catalogue.names().stream()
            .anyMatch(rule -> MainCheck.of(rule).isPresent() && !rules.contains(rule))) {
      rules.remove(MainCheckAccount.RULE);
    }
  }

  /**
   * Kotlin that was not read may cause findings in the Java that it calls and in configuration
   * files too.
   */
  static boolean isComplete(LintResult result) {
    return !result.incomplete()
        && result.coverage().gaps().stream()
            .noneMatch(gap ->
                gap.kind() == CoverageGap.Kind.UNSUPPORTED_LANGUAGE
                    && KotlinText.isKotlin(gap.site().file()));
  }

  /** A finding below the minimum severity may be one that a search would have refuted. */
  boolean vouchesFor(Finding finding) {
    return finding.severity().isAtLeast(minimum);
  }

  boolean isComplete() {
    return complete;
  }

  boolean coversFileOf(FindingKey entry) {
    return reported.test(entry);
  }

  boolean covers(FindingKey entry) {
    // A file that could not be analyzed may hold the other half of any finding.
    return complete
        && rules.contains(entry.rule())
        && reported.test(entry)
        && isLookedFor(entry)
        && (result.sources().file(entry.file()).isPresent() || entry.isFileGone(result.root()));
  }

  /**
   * Returns whether the run has looked for the finding of an entry. It finds all warnings and
   * errors that reach its minimum, but all infos only of a rule that has left nothing out. An entry
   * without a severity may be for an info.
   */
  private boolean isLookedFor(FindingKey entry) {
    if (entry.extent().isEmpty()) {
      return isFinished(entry.rule());
    }
    Severity severity = severityOf(entry);
    return severity.isAtLeast(minimum) && (severity != Severity.INFO || isFinished(entry.rule()));
  }

  /** Returns the severity that the finding of an entry would have in this run. */
  Severity severityOf(FindingKey entry) {
    return settings
        .severityIn(entry.rule(), entry.file())
        .or(() -> entry.extent().map(own -> settings.strict() ? own.strict() : own.severity()))
        .or(() -> catalogue.find(entry.rule()).map(RuleDescription::severity))
        .orElse(Severity.INFO);
  }

  /** Returns whether no jar is missing that a build may have read when it wrote the entry. */
  boolean hasReadLibrariesOf(FindingKey entry) {
    return !result.mistakes().mayHideInJars(entry.file());
  }

  private boolean isFinished(String rule) {
    return rules.contains(rule) && !partial.contains(SiblingRules.generalOf(rule));
  }
}
