package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.fix.Fixes;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.PageText;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds results and their parts without a run. What a method does not take is empty. */
public final class TestResults {
  public static final Coverage NO_COVERAGE =
      new Coverage(0, 0, 0, 0, 0, List.of(), 0, List.of(), Set.of(), MainCheckAccount.NONE);

  private TestResults() {}

  private record GivenPage(String text) implements PageText {}

  public static PageText page(String text) {
    return new GivenPage(text);
  }

  public static RuleDescription rule(
      String name,
      String title,
      String since,
      Severity severity,
      Confidence confidence,
      String kafkaVersions,
      List<String> tags,
      PageText page) {
    return new RuleDescription(
        name, title, since, severity, confidence, kafkaVersions, tags, page, false, Map.of());
  }

  public static Finding finding(
      String rule,
      Severity severity,
      Confidence confidence,
      String message,
      Site site,
      List<RelatedSite> related,
      List<RelatedSite> path,
      String why,
      String fix) {
    return finding(
        rule, severity, confidence, message, site, related, path, why, fix, Counterexample.NONE);
  }

  public static Finding finding(
      String rule,
      Severity severity,
      Confidence confidence,
      String message,
      Site site,
      List<RelatedSite> related,
      List<RelatedSite> path,
      String why,
      String fix,
      Counterexample run) {
    return new Finding(
        rule,
        severity,
        confidence,
        message,
        site,
        related,
        path,
        why,
        fix,
        run,
        List.of(),
        Optional.empty(),
        false,
        List.of(),
        FixDetails.NONE);
  }

  /** Returns the summary of a run with the default settings. */
  public static LintSummary summary(
      int javaFiles, int configurationFiles, int analyzedFiles, boolean usesKafka) {
    return new LintSummary(
        javaFiles,
        configurationFiles,
        analyzedFiles,
        usesKafka,
        "",
        Map.of(),
        Gate.DEFAULT,
        Severity.INFO);
  }

  public static LintResult result(
      Path root,
      List<Finding> findings,
      List<SuppressedFinding> suppressed,
      List<Notice> notices,
      List<RuleDescription> rules,
      LintSummary summary,
      SourceTree sources) {
    return result(
        root,
        findings,
        suppressed,
        notices,
        rules,
        summary,
        sources,
        NO_COVERAGE,
        Optional.empty());
  }

  public static LintResult result(
      Path root,
      List<Finding> findings,
      List<SuppressedFinding> suppressed,
      List<Notice> notices,
      List<RuleDescription> rules,
      LintSummary summary,
      SourceTree sources,
      Coverage coverage,
      Optional<DocsUrl> docsUrl) {
    return new LintResult(
        root,
        findings,
        suppressed,
        notices,
        rules,
        summary,
        sources,
        coverage,
        docsUrl,
        KnownFindings.NONE,
        Guarantees.NONE,
        Fixes.NONE,
        Mistakes.NONE,
        FindingOwners.NONE);
  }
}
