package dev.eoslint.benchmarks.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        List.of(finding("warning", 9), finding("info", 2), finding("warning", 4)));
    assertThat(grades.lines())
        .containsExactly(
            "warned, but safe: a/b A.java:4",
            "missed: a/b A.java:2",
            "Warnings that are true: 1 of 2",
            "Harmful writes that fail the build: 1 of 2");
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
