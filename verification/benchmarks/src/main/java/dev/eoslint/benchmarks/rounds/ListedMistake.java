package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.report.MainCheck;
import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import dev.eoslint.benchmarks.report.TreeReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One of the four main mistakes, as it was listed before a run.
 *
 * @param places the mistake itself, and then the other places where it may be reported
 */
record ListedMistake(MainCheck check, List<Place> places) {

  private static final Pattern PLACE = Pattern.compile("(.+):(\\d{1,9})-(\\d{1,9})");

  enum Outcome {
    FAILS,
    NOT_CHECKED,
    MISSED
  }

  static ListedMistake of(Row row) {
    Map<String, MainCheck> checks =
        Stream.of(MainCheck.values()).collect(Collectors.toMap(MainCheck::word, check -> check));
    return new ListedMistake(
        Objects.requireNonNull(checks.get(row.oneOf("check", checks.keySet()))),
        Stream.of(row.text("places").split(",", -1)).map(text -> place(text, row)).toList());
  }

  private static Place place(String text, Row row) {
    Matcher parts = PLACE.matcher(text);
    if (!parts.matches()) {
      throw row.malformed("'%s' is not FILE:FIRST-LAST".formatted(text));
    }
    return new Place(
        parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)));
  }

  /** Returns whether it fails a run with the default settings, and how. */
  Outcome outcomeIn(TreeReport report) {
    if (report.findings().stream().anyMatch(this::isReportedBy)) {
      return Outcome.FAILS;
    }
    boolean open =
        report.unchecked().getOrDefault(check.word(), List.of()).stream()
            .anyMatch(row -> isAt(row) && failsAt(row, report));
    return open ? Outcome.NOT_CHECKED : Outcome.MISSED;
  }

  /** Returns whether a row that was not checked fails the build. One that is set aside does not. */
  private static boolean failsAt(Place row, TreeReport report) {
    return report.findings().stream()
        .filter(
            finding -> finding.rule().equals("not-checked") && !finding.severity().equals("info"))
        .flatMap(finding -> Stream.concat(Stream.of(finding.place()), finding.related().stream()))
        .anyMatch(row::overlaps);
  }

  private boolean isReportedBy(ReportedFinding finding) {
    // The effects of one listener share the calls that lead to them, so those prove nothing.
    Predicate<Place> related = check == MainCheck.EFFECTS ? places.get(0)::overlaps : this::isAt;
    return !finding.severity().equals("info")
        && check.isReportedBy(finding.rule())
        && (isAt(finding.place()) || finding.related().stream().anyMatch(related));
  }

  private boolean isAt(Place place) {
    return places.stream().anyMatch(place::overlaps);
  }
}
