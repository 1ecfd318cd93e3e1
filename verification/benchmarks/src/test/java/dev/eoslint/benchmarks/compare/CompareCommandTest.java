package dev.eoslint.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.benchmarks.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The whole program and the real launcher, with fakes in the place of the jars. */
@DisabledOnOs(OS.WINDOWS)
final class CompareCommandTest {
  private static final String CLEAN = Reports.findings();
  private static final String WARNS =
      Reports.findings(Reports.finding("send", "warning", 7, "Lost."));

  @TempDir private static Path classes;
  @TempDir private Path folder;

  private record Run(int exitCode, String out, String err) {}

  @BeforeAll
  static void compile() throws IOException {
    FakeEoslint.compile(classes);
  }

  @BeforeEach
  void pack() throws IOException {
    FakeEoslint.pack(classes, folder.resolve("old"));
    FakeEoslint.pack(classes, folder.resolve("new"));
  }

  private Path write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    return Files.writeString(folder.resolve(file), text);
  }

  private void tree(String name, String before, String after) throws IOException {
    write("t/" + name + "/A.java", "");
    write("t/" + name + "/old", before);
    write("t/" + name + "/new", after);
    if (!name.contains("+")) {
      write("t/" + name + "/EXPECT", "# not the defaults");
    }
  }

  private Run run(String... options) throws IOException {
    write("old", "");
    write("new", "");
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Stream<String> common =
        Stream.of(
            "--home=../..",
            "--keep=" + folder + "/kept",
            folder + "/old.jar",
            folder + "/new.jar",
            folder + "/t");
    int exitCode =
        new CommandLine(new CompareCommand(new PrintWriter(out), new PrintWriter(err)))
            .execute(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    return new Run(exitCode, out.toString(), err.toString());
  }

  private List<String> calls(String side) throws IOException {
    return Files.readAllLines(folder.resolve(side));
  }

  @Test
  void listsLossesFirstAndOnlyCountsRewordings() throws IOException {
    tree("a", WARNS, WARNS.replace("warning", "error"));
    tree("b", WARNS, WARNS.replace("Lost.", "Gone."));
    tree("deep/c", WARNS, CLEAN);

    Run run = run("--no-times");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .isEqualTo(
            """
            == Errors and warnings lost or lowered
            t/deep/c
              lost warning  send  A.java:7
                Lost.

            == Errors and warnings gained or raised
            t/a
              warning -> error  send  A.java:7
                Lost.

            == Exit codes
            t/deep/c
              check: 1 -> 0

            == 3 of 3 trees differ
                                                                Changes  Trees
            Errors and warnings lost or lowered                       1      1
            Errors and warnings gained or raised                      1      1
            Exit codes                                                1      1
            Only reworded, renamed or moved (--all lists them)        1      1
            """);
    assertThat(run("--all").out()).contains("Lost.\n    -> Gone.");
  }

  @Test
  void runsCasesInOneJvmAndRepositoriesInTheirOwn() throws IOException {
    tree("a", CLEAN, CLEAN);
    tree("b", CLEAN, CLEAN);
    write("t/b/EXPECT", "defaults\n");
    tree("c+d", WARNS, WARNS);
    write("t/c+d.classpath", "events.jar");
    write("t/other/notes.txt", "");

    Run run = run();

    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).contains("No case or repository is in t/other.");
    assertThat(calls("new"))
        .map(call -> call.replaceAll("^\\d+ | --format=json|=@\\S+", ""))
        .containsExactly(
            "check --strict .",
            "map .",
            "check .",
            "map .",
            "check --classpath .",
            "map --classpath .");
    assertThat(calls("new").stream().map(call -> call.split(" ")[0]).distinct()).hasSize(3);
    assertThat(folder.resolve("t/a/.git")).doesNotExist();
  }

  @Test
  void runsOnlyAChangedJarUnlessAskedForBoth() throws IOException {
    tree("a", WARNS, CLEAN);
    write("t/a/newer", WARNS.replace("warning", "info"));
    assertThat(run().out()).doesNotContain("earlier run");
    FakeEoslint.pack(classes, folder.resolve("newer"));
    Files.move(
        folder.resolve("newer.jar"),
        folder.resolve("new.jar"),
        StandardCopyOption.REPLACE_EXISTING);

    assertThat(run().out()).contains("warning -> info", "earlier run: 1 of OLD, 0 of NEW");
    assertThat(calls("old")).isEmpty();

    assertThat(run("--again").out()).doesNotContain("earlier run");
    assertThat(calls("old")).hasSize(2);
  }

  @Test
  void runsAgainAfterAChangeOfTheTreeALibraryOrAnOption() throws IOException {
    tree("a", CLEAN, CLEAN);
    write("t/a.classpath", "../../lib/*");
    write("lib/events.jar", "1");
    run();

    for (String file : List.of("t/a/A.java", "lib/events.jar")) {
      write(file, "2");
      run();
      assertThat(calls("old")).as(file).hasSize(2);
    }
    run("--check-option=--include-tests");
    assertThat(calls("old")).singleElement().asString().contains("--include-tests");
  }

  @Test
  void redoesADamagedResult() throws IOException {
    tree("a", WARNS, CLEAN);
    Run first = run("--no-times");
    try (Stream<Path> kept = Files.walk(folder.resolve("kept"))) {
      for (Path file : kept.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 6]++;
        Files.write(file, bytes);
      }
    }

    assertThat(run("--no-times")).isEqualTo(first);
    assertThat(calls("old")).hasSize(2);
  }

  @Test
  void reportsACrashAndGoesOn() throws IOException {
    tree("a", CLEAN, "crash");
    tree("b", WARNS, CLEAN);

    assertThat(run().out())
        .contains("t/a\n  NEW check, exit code 134: No report.", "t/b\n  lost warning");
  }

  @Test
  void reportsATimeoutAndDoesNotKeepIt() throws IOException {
    tree("a", "hang", "hang");

    Run run = run("--timeout=1");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).contains("OLD check, exit code 137: Killed after 1 seconds.");
    try (Stream<Path> kept = Files.walk(folder.resolve("kept"))) {
      assertThat(kept).noneMatch(Files::isRegularFile);
    }
  }

  @Test
  void aCaseThatBothRefuseIsTroubleOnlyIfNothingElseIsCompared() throws IOException {
    tree("a", "refuse", "refuse");
    assertThat(run().exitCode()).isEqualTo(2);

    tree("b", CLEAN, CLEAN);
    Run run = run();
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("== Cases that both builds refuse\nt/a\n");
  }

  @Test
  void explainsBadInput() throws IOException {
    assertTrouble(run(), "There is no folder");
    write("t/notes.txt", "");
    assertTrouble(run(), "holds no case");
    tree("a", CLEAN, CLEAN);
    assertTrouble(run("--timeout=0"), "at least 1");
    write("old.jar", "text");
    assertTrouble(run(), "is not a jar of the eoslint command");
    Files.delete(folder.resolve("old.jar"));
    assertTrouble(run(), "or a Git revision");
  }

  private static void assertTrouble(Run run, String message) {
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: ").contains(message);
  }

  @Test
  void buildsARevisionOnceAndOutsideTheWorkingTree() throws Exception {
    Path home =
        write(
                "home/eoslint",
                "#!/bin/sh\nmkdir -p cli/target; cp '%s/old.jar' cli/target/eoslint.jar"
                    .formatted(folder))
            .getParent();
    String commit =
        "chmod +x eoslint; git init; git add .; git -c user.name=a -c user.email=a@example.com commit --no-gpg-sign -m a";
    assertThat(
            ChildProcess.run(List.of("sh", "-ec", commit), home, Duration.ofMinutes(1)).exitCode())
        .isZero();
    Builds builds = new Builds(home, folder.resolve("kept"), new PrintWriter(new StringWriter()));

    Path jar = builds.jarOf("HEAD");

    assertThat(jar).hasSameBinaryContentAs(folder.resolve("old.jar"));
    assertThat(home.resolve("cli")).doesNotExist();
    assertThat(builds.jarOf(home.toString())).startsWith(home);
    Files.delete(folder.resolve("old.jar"));
    assertThat(builds.jarOf("HEAD")).isEqualTo(jar);
    assertThatThrownBy(() -> builds.jarOf(home.toString())).hasMessageContaining("failed");
  }
}
