package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.TextTable;
import dev.eoslint.benchmarks.report.MainCheck;
import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import dev.eoslint.benchmarks.report.TreeReport;
import dev.eoslint.benchmarks.rounds.ListedMistake.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts what became of the listed mistakes, and how the errors and warnings were judged. */
final class MistakeGrades {

  private record Group(MainCheck check, String origin) {}

  private final Map<Group, List<Outcome>> outcomes =
      new TreeMap<>(Comparator.comparing(Group::check).thenComparing(Group::origin));
  private final List<String> judgments = new ArrayList<>();
  private final StringBuilder faults = new StringBuilder();

  /** Counts the mistakes and findings of one repository, from its two runs. */
  void add(List<Row> mistakes, List<Row> judged, TreeReport report) {
    for (Row row : mistakes) {
      ListedMistake mistake = ListedMistake.of(row);
      Outcome outcome = mistake.outcomeIn(report);
      Group group = new Group(mistake.check(), row.oneOf("origin", List.of("present", "inserted")));
      outcomes.computeIfAbsent(group, first -> new ArrayList<>()).add(outcome);
      if (outcome != Outcome.FAILS) {
        addFault(
            outcome == Outcome.MISSED ? "missed" : "not checked",
            row.text("repo"),
            mistake.places().get(0),
            mistake.check().word());
      }
    }
    for (ReportedFinding finding : report.findings()) {
      if (finding.severity().equals("info") || finding.rule().equals("not-checked")) {
        continue;
      }
      String judgment = judgmentOf(finding, judged);
      judgments.add(judgment);
      if (!judgment.equals("true")) {
        addFault(judgment, finding.repository(), finding.place(), finding.rule());
      }
    }
  }

  private static String judgmentOf(ReportedFinding finding, List<Row> judged) {
    return judged.stream()
        .filter(row ->
            row.text("rule").equals(finding.rule()) && row.text("place").equals(finding.where()))
        .map(row ->
            row.oneOf("judgment", List.of("worth fixing", "noise", "false")).equals("false")
                ? "false"
                : "true")
        .findFirst()
        .orElse("not judged");
  }

  private void addFault(String what, String repository, Place place, String subject) {
    faults.append("%s: %s %s %s\n".formatted(what, repository, place.where(), subject));
  }

  String render() {
    TextTable table =
        new TextTable(
            2, "Check", "Origin", "Fails with a finding", "Fails as not checked", "Passes");
    outcomes.forEach((group, all) ->
        table.row(
            group.check().word(),
            group.origin(),
            Collections.frequency(all, Outcome.FAILS),
            Collections.frequency(all, Outcome.NOT_CHECKED),
            Collections.frequency(all, Outcome.MISSED)));
    return faults
        + table.render()
        + "False findings: %s of %s, and %s not judged\n"
            .formatted(
                Collections.frequency(judgments, "false"),
                judgments.size(),
                Collections.frequency(judgments, "not judged"));
  }
}
