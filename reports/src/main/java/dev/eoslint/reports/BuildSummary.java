package dev.eoslint.reports;

import static dev.eoslint.reports.Wording.counted;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The at most three lines that Maven, Gradle, the CI jobs and the hooks log besides what fails the
 * build. They count all else, and so are the whole log of a build that passes.
 */
public record BuildSummary(LintResult result, Commands commands) {

  /** Returns the outcomes of the main checks, the counts, and a warning of Spring's defaults. */
  public List<String> lines() {
    return Stream.of(MainCheckCounts.of(result), Optional.of(counts()), droppedRecords())
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns whether the lines tell of neither an outcome of a main check nor anything open. */
  public boolean hasNothingToTell() {
    return result.coverage().mainChecks().items().isEmpty()
        && result.findings().isEmpty()
        && !leavesOutSome();
  }

  private String counts() {
    StringBuilder line =
        new StringBuilder(SummaryLine.outcome(result, MessageCounts.byCause(result)));
    long unchecked = uncheckedPlaces().count();
    if (unchecked > 0) {
      line.append(" Not checked: ").append(counted(unchecked, "place")).append('.');
    }
    long stale = passingEntries().count();
    if (stale > 0) {
      line.append(" The baseline has %s to prune.".formatted(StaleEntries.counted(stale)));
    }
    long notes = notes().count();
    if (notes > 0) {
      line.append(" There %s %s.".formatted(notes == 1 ? "is" : "are", counted(notes, "note")));
    }
    if (leavesOutSome()) {
      line.append(" For details, run ").append(commands.allInfos()).append('.');
    }
    return line.append(SummaryLine.whatElseToLookFor(result, commands)).toString();
  }

  private boolean leavesOutSome() {
    return !result.findings().stream().allMatch(result.gate()::fails)
        || Stream.of(uncheckedPlaces(), passingEntries(), notes())
            .anyMatch(some -> some.findAny().isPresent());
  }

  private Stream<Site> uncheckedPlaces() {
    AnsweredGaps answered = new AnsweredGaps(result, result.gate().failOnGaps());
    return Stream.of(
            result.coverage().mainChecks().unchecked().stream().map(CheckedItem::site),
            result.coverage().gaps().stream()
                .filter(gap -> !answered.contains(gap))
                .map(CoverageGap::site),
            result.failures().stream().map(Notice::site))
        .flatMap(Function.identity())
        .map(Scopes::start)
        .distinct();
  }

  private Stream<Notice> passingEntries() {
    List<Notice> failing = result.failingEntries();
    return result.known().entriesToPrune().stream().filter(entry -> !failing.contains(entry));
  }

  private Stream<Notice> notes() {
    return result.notices().stream().filter(Notice::isProminent);
  }

  /**
   * Returns the line on the defaults of listener containers that lose records, unless they fail the
   * build and so have a message. Of the findings on such defaults, only the losses share a cause.
   */
  private Optional<String> droppedRecords() {
    List<Site> places =
        result.findings().stream()
            .filter(finding -> !result.gate().fails(finding))
            .flatMap(finding -> finding.unfolded().stream())
            .filter(part -> part.circumstances().contains(Circumstance.CONTAINER_DEFAULT))
            .flatMap(part -> part.fixDetails().cause().stream())
            .map(FixDetails.Cause::site)
            .distinct()
            .sorted()
            .toList();
    if (places.isEmpty()) {
      return Optional.empty();
    }
    Site first = places.getFirst();
    return Optional.of(
        Printable.oneLine(
            "Spring's defaults can drop records at %s:%s%s."
                .formatted(
                    Folders.name(first.file()),
                    first.startLine(),
                    places.size() == 1 ? "" : " and " + counted(places.size() - 1, "more place"))));
  }
}
