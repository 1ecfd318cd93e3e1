package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.TextTable;
import dev.eoslint.benchmarks.report.MainCheck;
import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import dev.eoslint.benchmarks.report.TreeReport;
import dev.eoslint.benchmarks.rounds.ListedMistake.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts what became of the listed mistakes, and how the errors and warnings were judged. */
final class MistakeGrades {

  private final Map<MainCheck, List<Outcome>> outcomes = new TreeMap<>();
  private final List<String> judgments = new ArrayList<>();
  private final StringBuilder faults = new StringBuilder();

  void add(List<Row> mistakes, List<Row> judged, TreeReport report) {
    for (Row row : mistakes) {
      ListedMistake mistake = ListedMistake.of(row);
      Outcome outcome = mistake.outcomeIn(report);
      outcomes.computeIfAbsent(mistake.check(), first -> new ArrayList<>()).add(outcome);
      if (outcome != Outcome.FAILS) {
        addFault(
            outcome == Outcome.MISSED ? "missed" : "not checked",
            row.text("repo"),
            mistake.places().get(0),
            mistake.check().word());
      }
    }
    for (ReportedFinding finding : report.findings()) {
      String judgment = judgmentOf(finding, judged);
      judgments.add(judgment);
      if (!judgment.equals("true")) {
        addFault(judgment, finding.repository(), finding.place(), finding.rule());
      }
    }
  }

  private static String judgmentOf(ReportedFinding finding, List<Row> judged) {
    return judged.stream()
        .filter(
            row ->
                row.text("rule").equals(finding.rule())
                    && row.text("place").equals(finding.where()))
        .map(
            row ->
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
    TextTable table = new TextTable(1, "Check", "Fails the build", "Not checked", "Missed");
    outcomes.forEach(
        (check, all) ->
            table.row(
                check.word(),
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
