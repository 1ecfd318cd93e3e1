package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.path.FileNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lines for Maven's log in the form of Maven's own compiler messages, which editors and build
 * servers turn into links and annotations.
 *
 * <p>The caller logs each line with one call, at the level that the severity asks for.
 */
public final class MavenConsoleLines {

  private final LintResult result;

  /** Creates the lines of {@code result}. */
  public MavenConsoleLines(LintResult result) {
    this.result = result;
  }

  /**
   * Returns {@code /absolute/path:[line,column] rule-name: message, why and fix (explain goal)}.
   */
  public String of(Finding finding) {
    return "%s %s: %s (%s)"
        .formatted(
            position(finding.site()),
            finding.rule(),
            Printable.oneLine(Wording.of(finding)),
            Commands.MAVEN.explain(finding.rule()));
  }

  /** Returns {@code /absolute/path:[line,column] coverage gap (kind): reason and remedy}. */
  public String of(CoverageGap gap) {
    return "%s coverage gap (%s): %s"
        .formatted(
            position(gap.site()), Wording.of(gap.kind()), Printable.oneLine(Wording.of(gap)));
  }

  /**
   * Returns those of the three main gaps that are advisory, and where to find any others. The
   * caller logs each gap that is not advisory.
   */
  public List<String> advisoryGaps() {
    List<String> lines =
        new ArrayList<>(
            MainGaps.of(result).stream()
                .filter(gap -> gap.kind().isAdvisory())
                .map(this::of)
                .toList());
    if (lines.size() + result.coverage().failingGaps().size() < result.coverage().gaps().size()) {
      lines.add("The gaps above matter most. The SARIF report and the debug log (-X) list all.");
    }
    return lines;
  }

  /** Returns the first few stale baseline entries, and a line that counts the others. */
  public List<String> staleEntries() {
    StaleEntries stale = new StaleEntries(result);
    List<String> lines = new ArrayList<>(stale.shown().stream().map(this::of).toList());
    stale.countOfOmitted().ifPresent(count -> lines.add(count + " The debug log (-X) lists all."));
    return lines;
  }

  /** Returns {@code /absolute/path:[line,column] message}. */
  public String of(Notice notice) {
    return position(notice.site()) + " " + Printable.oneLine(notice.message());
  }

  /** Returns {@code /absolute/path:[line,column] label}. */
  public String of(RelatedSite place) {
    return position(place.site()) + " " + Printable.oneLine(place.label());
  }

  /**
   * Returns the numbered steps of a finding's counterexample, indented to follow its line. No build
   * server takes them for findings of their own, since they do not start with a position.
   */
  public List<String> steps(Finding finding) {
    return new Steps(finding.counterexample(), finding.site())
        .lines().stream().map(line -> "  " + line).toList();
  }

  /**
   * Returns the line that closes the run.
   *
   * @param elapsed how long the run took; not told when empty
   */
  public String summary(Optional<Duration> elapsed) {
    List<CoverageGap> gaps = result.coverage().gaps();
    return (gaps.isEmpty() ? "" : "Not checked: " + SummaryLine.ofGaps(gaps) + ". ")
        + SummaryLine.of(result, elapsed, Commands.MAVEN);
  }

  /** Returns the line that counts the fixable findings; empty if there are none. */
  public Optional<String> fixable() {
    return SummaryLine.ofFixes(result, Commands.MAVEN);
  }

  private String position(Site site) {
    String file =
        JarPlaces.contains(site)
            ? site.file()
            : FileNames.toString(
                FileNames.resolve(result.root(), site.file()).toAbsolutePath().normalize());
    return Printable.oneLine(file) + ":[" + site.startLine() + "," + site.startColumn() + "]";
  }
}
