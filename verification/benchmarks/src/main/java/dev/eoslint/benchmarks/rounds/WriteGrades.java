package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import dev.eoslint.benchmarks.report.TreeReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the warnings on effects with the labelled writes of switched services. */
final class WriteGrades {
  /** The worst first, which counts where a shared adapter makes several writes. */
  private static final List<String> LABELS =
      List.of("harmful", "side", "window", "unknown", "safe");

  private final List<String> faults = new ArrayList<>();
  private int warnings;
  private int trueWarnings;
  private int harmful;
  private int found;
  private int unchecked;

  void add(List<Row> labels, TreeReport report) {
    List<ReportedFinding> failing =
        report.findings().stream()
            .filter(finding ->
                finding.rule().contains("external-effect") && !finding.severity().equals("info"))
            .toList();
    for (ReportedFinding warning : failing) {
      String label =
          worst(labels.stream().filter(write -> isAt(warning.place(), write)))
              .or(() -> worst(labels.stream().filter(write -> reports(warning.place(), write))))
              .orElse("no write");
      warnings++;
      if (label.equals("harmful") || label.equals("side")) {
        trueWarnings++;
      } else {
        faults.add("warned, but %s: %s %s".formatted(label, warning.repository(), warning.where()));
      }
    }
    labels.stream()
        .filter(each -> each.oneOf("label", LABELS).equals("harmful"))
        .forEach(write -> addHarmful(write, failing, report));
  }

  /** A write that is folded into the warning on another still has its own failed row. */
  private void addHarmful(Row write, List<ReportedFinding> failing, TreeReport report) {
    harmful++;
    if (failing.stream().anyMatch(warning -> reports(warning.place(), write))
        || rows(report, "failed").anyMatch(row -> isAt(row, write))) {
      found++;
      return;
    }
    boolean named =
        rows(report, "not-checked")
            .anyMatch(row -> reports(row, write) || isListed(row, write, "path"));
    unchecked += named ? 1 : 0;
    faults.add(
        "%s: %s %s:%d"
            .formatted(
                named ? "not checked" : "missed",
                write.text("repo"),
                write.text("file"),
                write.number("first")));
  }

  private static Stream<Place> rows(TreeReport report, String outcome) {
    return report.effects().getOrDefault(outcome, List.of()).stream();
  }

  private static Optional<String> worst(Stream<Row> writes) {
    return writes
        .map(write -> write.oneOf("label", LABELS))
        .min(Comparator.comparing(LABELS::indexOf));
  }

  private static boolean isAt(Place place, Row write) {
    return place.file().equals(write.text("file"))
        && place.firstLine() <= write.number("last")
        && write.number("first") <= place.lastLine();
  }

  private static boolean reports(Place place, Row write) {
    return isAt(place, write) || isListed(place, write, "also");
  }

  private static boolean isListed(Place place, Row write, String column) {
    if (!write.has(column)) {
      return false;
    }
    List<String> listed = Stream.of(write.text(column).split(",", -1)).map(String::strip).toList();
    String name = place.file().substring(place.file().lastIndexOf('/') + 1);
    return IntStream.rangeClosed(place.firstLine(), place.lastLine())
        .anyMatch(line -> listed.contains(name + ":" + line));
  }

  List<String> lines() {
    return Stream.concat(
            faults.stream(),
            Stream.of(
                "Warnings that are true: %d of %d".formatted(trueWarnings, warnings),
                "Harmful writes that fail the build: %d of %d".formatted(found, harmful),
                "Harmful writes that are only not checked: " + unchecked,
                "Harmful writes that pass both gates: " + (harmful - found - unchecked)))
        .toList();
  }
}
