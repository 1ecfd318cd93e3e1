package dev.eoslint.benchmarks.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import dev.eoslint.benchmarks.report.TreeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SwitchedServicesTest {
  @TempDir private Path root;

  @Test
  void insertsLinesByTheirOriginalNumbersAndLeavesOtherServicesOut() throws IOException {
    write("tree/pom.xml", "");
    write("tree/mill/A.java", "one\ntwo\n");
    write("tree/shop/B.java", "");
    List<Row> edits =
        Row.read(
            write(
                "edits.tsv",
                "file\tafter\tline\nmill/A.java\t1\ta\nmill/A.java\t1\tb\nmill/A.java\t2\tc\n"));
    SwitchedCopy.write(root.resolve("tree"), List.of("mill"), edits, root.resolve("copy"));
    assertThat(Files.readAllLines(root.resolve("copy/mill/A.java")))
        .containsExactly("one", "a", "b", "two", "c");
    assertThat(root.resolve("copy/pom.xml")).exists();
    assertThat(root.resolve("copy/shop")).doesNotExist();
  }

  @Test
  void countsOnlyWarningsAndAlsoThoseAtTheBusinessCall() throws IOException {
    WriteGrades grades = new WriteGrades();
    grades.add(
        Row.read(
            write(
                "labels.tsv",
                "repo\tfile\tfirst\tlast\tlabel\talso\na/b\tA.java\t1\t1\tharmful\tA.java:9\na/b\tA.java\t2\t2\tharmful\t-\na/b\tA.java\t3\t4\tsafe\t-\n")),
        report(
            List.of(finding("warning", 9), finding("info", 2), finding("warning", 4)), Map.of()));
    assertThat(grades.lines())
        .containsExactly(
            "warned, but safe: a/b A.java:4",
            "missed: a/b A.java:2",
            "Warnings that are true: 1 of 2",
            "Harmful writes that fail the build: 1 of 2",
            "Harmful writes that are only not checked: 0",
            "Harmful writes that pass both gates: 1");
  }

  @Test
  void rowOnThePathOfAWriteNamesItButFailsNothing() throws IOException {
    String row = "a/b\tA.java\t%1$s\t%1$s\tharmful\t\tA.java:%2$s\n";
    WriteGrades grades = new WriteGrades();

    grades.add(
        Row.read(
            write(
                "labels.tsv",
                "repo\tfile\tfirst\tlast\tlabel\talso\tpath\n"
                    + row.formatted(1, 8)
                    + row.formatted(2, 9)
                    + row.formatted(3, 1))),
        report(
            List.of(),
            Map.of(
                "failed",
                List.of(new Place("A.java", 1, 1)),
                "not-checked",
                List.of(new Place("A.java", 9, 9)))));

    assertThat(grades.lines())
        .containsExactly(
            "not checked: a/b A.java:2",
            "missed: a/b A.java:3",
            "Warnings that are true: 0 of 0",
            "Harmful writes that fail the build: 1 of 3",
            "Harmful writes that are only not checked: 1",
            "Harmful writes that pass both gates: 1");
  }

  @Test
  void replacesLines() throws IOException {
    write("tree/A.java", "one\ntwo\nthree\n");
    List<Row> edits =
        Row.read(
            write("edits.tsv", "file\tafter\tdelete\tline\nA.java\t1\t1\ta\nA.java\t1\t0\tb\n"));
    SwitchedCopy.write(root.resolve("tree"), List.of("."), edits, root.resolve("copy"));
    assertThat(Files.readAllLines(root.resolve("copy/A.java")))
        .containsExactly("one", "a", "b", "three");
  }

  @Test
  void findingOnOneEffectDoesNotCountForAnotherOfItsListener() throws IOException {
    String row = "a/b\teffects\tpresent\tA.java:%1$s-%1$s,A.java:9-9\n";
    ReportedFinding first =
        new ReportedFinding(
            "a/b",
            "external-effect-in-transaction",
            "warning",
            "high",
            "",
            new Place("A.java", 1, 1),
            List.of(new Place("A.java", 9, 9)));
    MistakeGrades grades = new MistakeGrades();
    grades.add(
        Row.read(
            write(
                "mistakes.tsv",
                "repo\tcheck\torigin\tplaces\n"
                    + row.formatted(1)
                    + row.formatted(2)
                    + row.formatted(3))),
        Row.read(
            write(
                "findings.tsv",
                "place\trule\tjudgment\nA.java:5\texternal-effect-in-transaction\tfalse\n")),
        // The row of line 3 is set aside, and so has no finding.
        new TreeReport(
            1,
            1,
            List.of(
                first,
                finding("warning", 5),
                new ReportedFinding(
                    "a/b",
                    "not-checked",
                    "warning",
                    "high",
                    "",
                    new Place("A.java", 2, 2),
                    List.of())),
            List.of(),
            List.of(),
            Map.of("effects", List.of(new Place("A.java", 2, 2), new Place("A.java", 3, 3))),
            Map.of()));
    assertThat(grades.render())
        .startsWith("not checked: a/b A.java:2 effects\nmissed: a/b A.java:3 effects\n")
        .containsPattern("effects +present +1 +1 +1")
        .endsWith("False findings: 1 of 2, and 1 not judged\n");
  }

  private static TreeReport report(
      List<ReportedFinding> findings, Map<String, List<Place>> effects) {
    return new TreeReport(1, 1, findings, List.of(), List.of(), Map.of(), effects);
  }

  private static ReportedFinding finding(String severity, int line) {
    return new ReportedFinding(
        "a/b",
        "external-effect-in-transaction",
        severity,
        "high",
        "",
        new Place("A.java", line, line),
        List.of());
  }

  private Path write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    return Files.writeString(root.resolve(path), text);
  }
}
