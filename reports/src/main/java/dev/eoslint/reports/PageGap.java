package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.account.UncheckedPlace;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.FixDetails;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An entry under "Not checked" in the HTML page.
 *
 * @param title the heading that it shares with entries of the same cause
 * @param verdicts the ids of the pipelines that have it in their verdicts
 */
record PageGap(String title, Entry entry, List<String> verdicts, FixDetails fixDetails) {

  /** Returns what the console of a check names: failures, undecided places, and the other gaps. */
  static List<PageGap> ofCheck(LintResult result) {
    NamedItems named = new NamedItems(result);
    return Stream.of(
            failures(result),
            places(result),
            gaps(Entry.gaps(result).stream().filter(gap -> !named.standFor(gap))))
        .flatMap(Function.identity())
        .toList();
  }

  /** Returns what the console of a map names, which includes the gaps that a finding reports. */
  static List<PageGap> ofMap(LintResult result) {
    List<Entry> failures = Entry.failures(result);
    return Stream.concat(
            failures(result),
            gaps(
                result.coverage().allGaps().stream()
                    .filter(gap -> !failures.contains(Entry.ofGap(gap)))))
        .toList();
  }

  private static Stream<PageGap> failures(LintResult result) {
    return Entry.failures(result).stream()
        .map(failure ->
            new PageGap("File that could not be analyzed", failure, List.of(), FixDetails.NONE));
  }

  private static Stream<PageGap> places(LintResult result) {
    return UncheckedPlace.of(result.coverage().mainChecks().unchecked()).stream()
        .map(place ->
            new PageGap(
                place.fixDetails().cause().map(FixDetails.Cause::message).orElseGet(place::unknown),
                new Entry(
                    place.site(),
                    MainCheckAccount.RULE,
                    place.reason(),
                    List.of("Fix: " + place.step()),
                    Counterexample.NONE),
                List.of(),
                place.fixDetails()));
  }

  private static Stream<PageGap> gaps(Stream<CoverageGap> gaps) {
    return GapCause.of(gaps.toList()).stream()
        .flatMap(cause -> cause.gaps().stream())
        .map(gap ->
            new PageGap(titleOf(gap.kind()), Entry.ofGap(gap), gap.pipelines(), FixDetails.NONE));
  }

  private static String titleOf(CoverageGap.Kind kind) {
    return switch (kind) {
      case UNSUPPORTED_FRAMEWORK -> "Unsupported framework";
      case UNSUPPORTED_LANGUAGE -> "Code in another language";
      case UNSUPPORTED_VERSION -> "Unsupported version";
      case BUDGET_EXHAUSTED, ANALYSIS_LIMIT -> "Too much code to follow";
      case UNRESOLVED_FACTORY -> "Missing or ambiguous factory";
      case UNREADABLE_FILE -> "Unreadable file";
      case INTERNAL_ERROR -> "Bug in eoslint";
      case UNREACHED_CODE -> "Kafka code that eoslint did not reach";
      case DEAD_CODE -> "Kafka code that nothing calls";
      case UNSEEN_CODE -> "Code that eoslint cannot see";
      case UNKNOWN_SETTING -> "Setting with an unknown value";
      case UNDECIDED -> "Behavior that eoslint could not determine";
    };
  }
}
