package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.Inspection;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.SuppressedFinding;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeadBranch;
import dev.eoslint.analyzer.model.DeployedSetting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a run has made of one file, or of one line in it.
 *
 * @param pipelines those that run the code, each with only its suspects there
 * @param searchedFrom all pipelines, if none of them runs the code
 */
record Why(
    List<Inspection> pipelines,
    List<Finding> findings,
    List<SuppressedFinding> suppressed,
    List<CoverageGap> gaps,
    List<PipelineVerdict> searchedFrom,
    List<CheckedItem> mainChecks) {

  static Why of(LintResult result, Predicate<Site> asked) {
    List<Inspection> all = result.guarantees().inspections();
    List<Inspection> reaching =
        all.stream()
            .map(each ->
                new Inspection(
                    each.pipeline(),
                    each.code().stream().filter(asked).toList(),
                    each.suspects().stream().filter(it -> asked.test(it.site())).toList(),
                    each.deadBranches().stream()
                        .filter(it -> placesOf(it).anyMatch(asked))
                        .toList(),
                    each.guesses().stream().filter(it -> asked.test(it.site())).toList(),
                    each.settings(),
                    List.of()))
            .filter(each ->
                !each.code().isEmpty()
                    || !each.suspects().isEmpty()
                    || !each.deadBranches().isEmpty()
                    || each.settings().stream().map(DeployedSetting::site).anyMatch(asked)
                    || each.pipeline().extent().stream().anyMatch(asked))
            .toList();
    return new Why(
        reaching,
        result.findings().stream().filter(it -> placesOf(it).anyMatch(asked)).toList(),
        result.suppressed().stream().filter(it -> placesOf(it.finding()).anyMatch(asked)).toList(),
        result.coverage().gaps().stream().filter(gap -> asked.test(gap.site())).toList(),
        reaching.isEmpty() ? all.stream().map(Inspection::pipeline).toList() : List.of(),
        result.coverage().mainChecks().items().stream()
            .filter(item ->
                asked.test(item.site())
                    || item.findings().stream().map(Finding::site).anyMatch(asked))
            .toList());
  }

  /** Returns whether one of the findings, open or suppressed, names {@code site}. */
  boolean hasFindingOn(Site site) {
    return Stream.concat(findings.stream(), suppressed.stream().map(SuppressedFinding::finding))
        .flatMap(Why::placesOf)
        .anyMatch(site::equals);
  }

  private static Stream<Site> placesOf(Finding finding) {
    return Stream.concat(
        Stream.of(finding.site()), finding.related().stream().map(RelatedSite::site));
  }

  private static Stream<Site> placesOf(DeadBranch branch) {
    return Stream.of(
            List.of(branch.site(), branch.condition()),
            branch.origins(),
            branch.work().stream().map(DeadBranch.Call::site).toList())
        .flatMap(List::stream);
  }
}
