package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A page for a job summary or a pull request comment, with the most severe findings first. */
final class MarkdownReport implements Report {

  /** In characters, for all sections. It is below the 65,536 that GitHub allows in a comment. */
  private static final int PAGE_LIMIT = 64_000;

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    SitePaths paths = new SitePaths(result);
    List<Entry> weakened = Entry.weakened(result);
    List<Entry> errors = new ArrayList<>(Entry.findings(result, Severity.ERROR, paths));
    errors.addAll(Entry.failingEntries(result));
    int limit = PAGE_LIMIT / (weakened.isEmpty() ? 4 : 5);
    String summary = SummaryLine.of(result, Optional.empty(), Commands.COMMAND_LINE);
    String page =
        "## "
            + Tool.NAME
            + "\n\n"
            + MainCheckCounts.of(result).map(line -> MarkdownText.prose(line) + "\n\n").orElse("")
            + MarkdownText.prose(summary)
            + "\n"
            + section("Weakened guarantees", weakened, paths, limit)
            + section("Errors", errors, paths, limit)
            + section("Warnings", Entry.findings(result, Severity.WARNING, paths), paths, limit)
            + section("Infos", Entry.findings(result, Severity.INFO, paths), paths, limit)
            + notChecked(result, paths, limit);
    out.write(page.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /** The heading counts named items and gaps, and the list has one entry for each cause of gaps. */
  private static String notChecked(LintResult result, SitePaths paths, int limit) {
    NamedItems items = new NamedItems(result);
    List<CoverageGap> gaps =
        Entry.gaps(result).stream()
            .filter(gap -> !gap.kind().isAdvisory() || !items.standFor(gap))
            .toList();
    List<Entry> entries = new ArrayList<>(Entry.failures(result));
    items.groups().forEach(group -> entries.add(Entry.ofItems(group)));
    int count = entries.size() + gaps.size();
    entries.addAll(Entry.causes(gaps, paths));
    return section("Not checked", count, entries, paths, limit);
  }

  private static String section(String title, List<Entry> entries, SitePaths paths, int limit) {
    return section(title, entries.size(), entries, paths, limit);
  }

  private static String section(
      String title, int count, List<Entry> entries, SitePaths paths, int limit) {
    if (entries.isEmpty()) {
      return "";
    }
    StringBuilder section = new StringBuilder("\n### " + title + " (" + count + ")\n\n");
    int omitted = 0;
    for (Entry entry : entries) {
      String item = item(entry, paths);
      if (section.length() + item.length() <= limit) {
        section.append(item);
      } else {
        omitted++;
      }
    }
    if (omitted > 0) {
      section.append("\nNot shown: ").append(omitted).append(" more. The JSON report lists all.\n");
    }
    return section.toString();
  }

  private static String item(Entry entry, SitePaths paths) {
    StringBuilder item =
        new StringBuilder("- **")
            .append(MarkdownText.prose(entry.name()))
            .append("** at ")
            .append(MarkdownText.code(paths.position(entry.site())))
            .append(": ")
            .append(MarkdownText.prose(entry.message()))
            .append('\n');
    entry
        .details()
        .forEach(line -> item.append("  - ").append(MarkdownText.prose(line)).append('\n'));
    return item + steps(entry);
  }

  private static String steps(Entry entry) {
    if (entry.counterexample().isEmpty()) {
      return "";
    }
    Steps steps = new Steps(entry.counterexample(), entry.site());
    StringBuilder list = new StringBuilder("  - " + Steps.TITLE + ":\n");
    int number = 1;
    for (Counterexample.Step step : entry.counterexample().steps()) {
      String text = MarkdownText.startOfItem(step.text());
      String place = MarkdownText.prose(steps.placeOf(step));
      list.append("    %s. %s (%s)\n".formatted(number++, text, place));
    }
    return list.toString();
  }
}
