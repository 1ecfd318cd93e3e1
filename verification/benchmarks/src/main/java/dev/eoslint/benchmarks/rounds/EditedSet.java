package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.report.EoslintCommand;
import dev.eoslint.benchmarks.report.Launcher;
import dev.eoslint.benchmarks.report.TreeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a set of public services with our edits, and the gate's runs on it. */
final class EditedSet {

  @Parameters(
      index = "0",
      paramLabel = "TREES",
      description =
          "The folder that holds each repository at its commit as 'owner+name', and its class path, if any, as 'owner+name.classpath'.")
  private Path trees = Path.of("");

  @Parameters(index = "1", paramLabel = "SET", description = "The folder of a set of services.")
  private Path set = Path.of("");

  @Parameters(
      index = "2",
      paramLabel = "COPIES",
      description = "The folder for the edited copies. One that exists is used as it is.")
  private Path copies = Path.of("");

  @Option(names = "--eoslint", required = true, description = "The launcher of eoslint.")
  private Path eoslint = Path.of("");

  interface Grading {
    void add(Row service) throws IOException, InterruptedException;
  }

  /** Returns whether none was left out. */
  boolean forEachService(Grading grading) throws IOException, InterruptedException {
    boolean complete = true;
    for (Row service : Row.read(set.resolve("services.tsv"))) {
      try {
        grading.add(service);
      } catch (IOException | IllegalArgumentException failed) {
        System.err.println(
            "error: " + service.text("repo") + " is left out. " + failed.getMessage());
        complete = false;
      }
    }
    return complete;
  }

  /** Returns the root of a copy of some folders of a repository, with our edits. */
  Path copyOf(Row service, List<String> copied) throws IOException {
    Path tree = Checkout.in(trees, service.text("repo")).require(service.text("commit"));
    Path copy = Checkout.in(copies, service.text("repo")).root();
    if (!Files.exists(copy)) {
      SwitchedCopy.write(tree, copied, rowsOf(service, "edits.tsv"), copy);
      // As in a checkout, it marks the root.
      Files.createDirectories(copy.resolve(".git"));
    }
    return copy;
  }

  /** Runs the gate on one folder of a copy. */
  TreeReport lint(Row service, Path copy, String linted) throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of("--min-severity=warning"));
    options.addAll(Checkout.in(trees, service.text("repo")).options());
    return new EoslintCommand(Launcher.uncached(eoslint), options, Duration.ofMinutes(10))
        .lint(service.text("repo"), copy, linted)
        .orThrow()
        .report();
  }

  List<Row> rowsOf(Row service, String file) throws IOException {
    return Row.read(set.resolve(file)).stream()
        .filter(row -> row.text("repo").equals(service.text("repo")))
        .toList();
  }
}
