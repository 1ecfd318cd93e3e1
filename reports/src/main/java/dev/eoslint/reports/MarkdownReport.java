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
import java.util.stream.Collectors;

/** A page for a job summary or a pull request comment, with the most severe findings first. */
record MarkdownReport(Commands commands) implements Report {

  /** In characters, for all sections. It is below the 65,536 that GitHub allows in a comment. */
  private static final int PAGE_LIMIT = 64_000;

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    SitePaths paths = new SitePaths(result);
    List<Entry> weakened = Entry.weakened(result);
    List<Entry> stale = Entry.failingEntries(result);
    List<String> errors = new ArrayList<>(messages(result, Severity.ERROR, paths));
    errors.addAll(items(stale, paths));
    int limit = PAGE_LIMIT / (weakened.isEmpty() ? 4 : 5);
    MessageCounts counts = MessageCounts.byCause(result);
    String summary = SummaryLine.of(result, Optional.empty(), commands);
    String page =
        "## "
            + Tool.NAME
            + "\n\n"
            + MainCheckCounts.of(result).map(line -> MarkdownText.prose(line) + "\n\n").orElse("")
            + summary.lines().map(MarkdownText::prose).collect(Collectors.joining("\n\n"))
            + "\n"
            + section("Weakened guarantees", weakened.size(), items(weakened, paths), limit)
            + section("Errors", counts.count(Severity.ERROR) + stale.size(), errors, limit)
            + section(
                "Warnings",
                counts.count(Severity.WARNING),
                messages(result, Severity.WARNING, paths),
                limit)
            + section(
                "Infos", counts.count(Severity.INFO), messages(result, Severity.INFO, paths), limit)
            + notChecked(result, paths, limit);
    out.write(page.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /** The heading counts named items and gaps, and the list has one entry for each cause of gaps. */
  private String notChecked(LintResult result, SitePaths paths, int limit) {
    NamedItems items = new NamedItems(result);
    List<CoverageGap> gaps =
        Entry.unansweredGaps(result).stream()
            .filter(gap -> !gap.kind().isAdvisory() || !items.standFor(gap))
            .toList();
    List<String> list = new ArrayList<>(items(Entry.failures(result), paths));
    list.addAll(items(Entry.notes(result), paths));
    for (NamedItems.Group group : items.groups()) {
      list.add(
          item(Entry.ofItems(group, commands), paths)
              + group.snippets().stream()
                  .map(code -> FixCode.fenced(code).indent(2))
                  .collect(Collectors.joining()));
    }
    int count = list.size() + gaps.size();
    list.addAll(items(Entry.causes(gaps, paths), paths));
    return section("Not checked", count, list, limit);
  }

  private static String section(String title, int count, List<String> items, int limit) {
    if (items.isEmpty()) {
      return "";
    }
    StringBuilder section = new StringBuilder("\n### " + title + " (" + count + ")\n\n");
    int omitted = 0;
    for (String item : items) {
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

  private List<String> messages(LintResult result, Severity severity, SitePaths paths) {
    return FindingGroup.of(
            result.inReadingOrder().stream()
                .filter(finding -> finding.severity() == severity)
                .toList(),
            new Sources(result))
        .stream()
        .map(group -> item(Entry.ofGroup(group, paths), paths) + fixes(group))
        .toList();
  }

  private String fixes(FindingGroup group) {
    List<FindingGroup.SharedFix> fixes = group.fixes();
    StringBuilder list = new StringBuilder();
    for (FindingGroup.SharedFix fix : fixes) {
      String scope = fixes.size() > 1 ? group.leadOf(fix.members()) : "";
      list.append("  - ")
          .append(MarkdownText.prose("Fix: " + scope + commands.inFix(fix.text())))
          .append('\n');
      fix.snippet().ifPresent(code -> list.append(FixCode.fenced(code).indent(4)));
    }
    return list.toString();
  }

  private static List<String> items(List<Entry> entries, SitePaths paths) {
    return entries.stream().map(entry -> item(entry, paths)).toList();
  }

  private static String item(Entry entry, SitePaths paths) {
    StringBuilder item =
        new StringBuilder("- **")
            .append(MarkdownText.prose(entry.label()))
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
