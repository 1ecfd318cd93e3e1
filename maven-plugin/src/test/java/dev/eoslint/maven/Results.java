package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.lint.TestResults;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import dev.eoslint.reports.cache.ResultCache;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes results of runs. */
final class Results {

  static final ModuleOptions NO_OPTIONS =
      new ModuleOptions(Optional.empty(), Optional.empty(), Optional.empty());

  private Results() {}

  static Finding finding(String file, Severity severity) {
    return new Finding(
        "a-rule",
        severity,
        Confidence.HIGH,
        "Something is wrong here.",
        Site.startOf(file),
        List.of(),
        List.of());
  }

  static Finding lowered(String file) {
    return new Finding(
        "a-rule",
        Severity.INFO,
        Confidence.MEDIUM,
        "Something may be wrong here.",
        Site.startOf(file),
        List.of(),
        List.of(),
        "",
        "",
        Counterexample.NONE,
        List.of(),
        Optional.empty(),
        true,
        List.of(),
        FixDetails.NONE);
  }

  static Notice incomplete(String file) {
    return new Notice(Notice.Level.INCOMPLETE, Site.startOf(file), "It cannot be parsed.");
  }

  static Notice note(String file) {
    return new Notice(Notice.Level.NOTE, Site.startOf(file), "It is not UTF-8.");
  }

  static LintResult result(Path root, List<Finding> findings, List<Notice> notices) {
    SourceTree sources =
        SourceTree.read(
            new SourceRequest(
                root,
                List.of(),
                List.of(),
                TriggerWords.of(List.of("send"), List.of("orders")),
                false));
    return TestResults.result(
        root, findings, List.of(), notices, List.of(), TestResults.summary(3, 0, 1, true), sources);
  }

  static LintResult withGapIn(String file, LintResult result) {
    return withGap(
        new CoverageGap(
            Site.startOf(file),
            CoverageGap.Kind.UNREADABLE_FILE,
            "It cannot be parsed.",
            "Correct it."),
        result);
  }

  static LintResult withAdvisoryGapIn(String file, LintResult result) {
    return withGap(
        new CoverageGap(
            Site.startOf(file), CoverageGap.Kind.UNSEEN_CODE, "It is not seen.", "Include it."),
        result);
  }

  private static LintResult withGap(CoverageGap gap, LintResult result) {
    return TestResults.result(
        result.root(),
        result.findings(),
        result.suppressed(),
        result.notices(),
        result.rules(),
        result.summary(),
        result.sources(),
        TestResults.NO_COVERAGE.withGaps(List.of(gap)),
        result.docsUrl());
  }

  /** Returns the options of a build that sets no parameter but for the comparison. */
  static AnalysisOptions options(Comparison comparison) {
    return TestBuilds.options(
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        RuleSelection.NONE,
        comparison);
  }

  /** Returns a check that has this result and uses no cache. */
  static BuildCheck check(LintResult result, Reactor reactor) {
    return new BuildCheck(
        List.of(),
        new LocalOutputs(
            ResultCache.OFF.run(), () -> new BuildAnalysis(result, reactor, Duration.ZERO)));
  }
}
