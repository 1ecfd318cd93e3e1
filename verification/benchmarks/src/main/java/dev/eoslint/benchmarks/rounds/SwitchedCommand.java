package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.report.EoslintCommand;
import dev.eoslint.benchmarks.report.Launcher;
import dev.eoslint.benchmarks.report.ReportedFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Switches the services of a set to Kafka transactions, lints them, and grades the warnings on
 * effects.
 */
@Command(
    name = "switched",
    description = "Grades the check on idempotency on model-labelled public services.",
    mixinStandardHelpOptions = true)
public final class SwitchedCommand implements Callable<Integer> {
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
      description = "The folder for the switched copies. One that exists is used as it is.")
  private Path copies = Path.of("");

  @Option(names = "--eoslint", required = true, description = "The launcher of eoslint.")
  private Path eoslint = Path.of("");

  /** Runs the program. It exits with 1 if a service was left out. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new SwitchedCommand()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    WriteGrades grades = new WriteGrades();
    boolean complete = true;
    for (Row service : Row.read(set.resolve("services.tsv"))) {
      try {
        grades.add(rowsOf(service, "labels.tsv"), lint(service));
      } catch (IOException | IllegalArgumentException failed) {
        System.err.println(
            "error: " + service.text("repo") + " is left out. " + failed.getMessage());
        complete = false;
      }
    }
    grades.lines().forEach(System.out::println);
    return complete ? 0 : 1;
  }

  private List<ReportedFinding> lint(Row service) throws IOException, InterruptedException {
    Checkout checkout = Checkout.in(trees, service.text("repo"));
    Path tree = checkout.require(service.text("commit"));
    Path copy = Checkout.in(copies, service.text("repo")).root();
    if (!Files.exists(copy)) {
      SwitchedCopy.write(
          tree,
          List.of(service.text("folders").split(",", -1)),
          rowsOf(service, "edits.tsv"),
          copy);
    }
    List<String> options = new ArrayList<>(List.of("--min-severity=warning"));
    options.addAll(checkout.options());
    return new EoslintCommand(Launcher.uncached(eoslint), options, Duration.ofMinutes(10))
        .lint(service.text("repo"), copy)
        .orThrow()
        .report()
        .findings();
  }

  private List<Row> rowsOf(Row service, String file) throws IOException {
    return Row.read(set.resolve(file)).stream()
        .filter(row -> row.text("repo").equals(service.text("repo")))
        .toList();
  }
}
