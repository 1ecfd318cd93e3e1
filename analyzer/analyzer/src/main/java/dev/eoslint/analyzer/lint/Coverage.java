package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a run understood, and what it did not check.
 *
 * @param producers the producers found
 * @param consumers the consumers found
 * @param streamsApplications the Kafka Streams applications found
 * @param pipelines the pipelines on the map
 * @param partlyKnownClients how many of the producers, consumers and Streams applications have
 *     settings that the sources do not fully determine
 * @param gaps what was not checked, in natural order
 * @param unknownPipelines how many of the pipelines were searched and have the verdict {@code
 *     unknown}
 * @param gapsWithFinding the gaps of verdicts whose problem a finding or a headline gap reports, in
 *     natural order; they are not among {@code gaps}
 * @param partialRules the rules that may have findings which the result lacks: those below the
 *     minimum severity, and infos in code that was not searched
 * @param mainChecks how each transactional client, transaction and call has ended
 */
@Api
public record Coverage(
    int producers,
    int consumers,
    int streamsApplications,
    int pipelines,
    int partlyKnownClients,
    @Api List<CoverageGap> gaps,
    int unknownPipelines,
    List<CoverageGap> gapsWithFinding,
    Set<String> partialRules,
    MainCheckAccount mainChecks) {

  public Coverage {
    gaps = gaps.stream().distinct().sorted().toList();
    gapsWithFinding = gapsWithFinding.stream().distinct().sorted().toList();
    partialRules = Set.copyOf(partialRules);
  }

  /**
   * Returns the gaps of a map, which shows no findings, and so none of the checks that are
   * undecided.
   */
  @Api
  public List<CoverageGap> allGaps() {
    return Stream.concat(gaps.stream(), gapsWithFinding.stream())
        .filter(gap -> !gap.headline())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the gaps that fail a run with {@code failOnGaps}: those that are not advisory. */
  public List<CoverageGap> failingGaps() {
    return gaps.stream().filter(gap -> !gap.kind().isAdvisory()).toList();
  }

  /** Returns the same counts with other gaps. */
  public Coverage withGaps(List<CoverageGap> others) {
    return withGaps(others, gapsWithFinding);
  }

  Coverage withGaps(List<CoverageGap> others, List<CoverageGap> withFinding) {
    return with(others, withFinding, partialRules, mainChecks);
  }

  Coverage withPartialRules(Set<String> rules) {
    return with(gaps, gapsWithFinding, rules, mainChecks);
  }

  /** Returns the same counts and gaps with other items of the main checks. */
  public Coverage withMainChecks(MainCheckAccount account) {
    return with(gaps, gapsWithFinding, partialRules, account);
  }

  private Coverage with(
      List<CoverageGap> open,
      List<CoverageGap> reported,
      Set<String> rules,
      MainCheckAccount items) {
    return new Coverage(
        producers,
        consumers,
        streamsApplications,
        pipelines,
        partlyKnownClients,
        open,
        unknownPipelines,
        reported,
        rules,
        items);
  }

  /** Returns the gaps at the given sites, and counts only those of {@code all} that start there. */
  Coverage restrictedTo(Predicate<Site> sites, List<PipelineVerdict> all) {
    List<PipelineVerdict> dropped = all.stream().filter(each -> !sites.test(each.site())).toList();
    return new Coverage(
        producers,
        consumers,
        streamsApplications,
        pipelines - dropped.size(),
        partlyKnownClients,
        gaps.stream().filter(gap -> sites.test(gap.site())).toList(),
        unknownPipelines - unknownAmong(dropped),
        gapsWithFinding.stream().filter(gap -> sites.test(gap.site())).toList(),
        partialRules,
        mainChecks);
  }

  static int unknownAmong(List<PipelineVerdict> pipelines) {
    return (int)
        pipelines.stream()
            .filter(PipelineVerdict::isSearched)
            .filter(each -> each.verdict().guarantee() == Guarantee.UNKNOWN)
            .count();
  }

  /** Returns whether Kafka is used from an unsupported language or framework. */
  public boolean hasUnsupportedCode() {
    return gaps.stream()
        .map(CoverageGap::kind)
        .anyMatch(kind ->
            kind == CoverageGap.Kind.UNSUPPORTED_FRAMEWORK
                || kind == CoverageGap.Kind.UNSUPPORTED_LANGUAGE);
  }
}
