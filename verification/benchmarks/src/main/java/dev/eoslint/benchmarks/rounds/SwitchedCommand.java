package dev.eoslint.benchmarks.rounds;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Switches the services of a set to Kafka transactions, lints them, and grades the warnings on
 * effects.
 */
@Command(
    name = "switched",
    description = "Grades the check on idempotency on model-labelled public services.",
    mixinStandardHelpOptions = true)
public final class SwitchedCommand implements Callable<Integer> {
  @Mixin private EditedSet set = new EditedSet();

  /** Runs the program. It exits with 1 if a service was left out. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new SwitchedCommand()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    WriteGrades grades = new WriteGrades();
    boolean complete =
        set.forEachService(service ->
            grades.add(
                set.rowsOf(service, "labels.tsv"),
                set.lint(
                    service,
                    set.copyOf(service, List.of(service.text("folders").split(",", -1))),
                    ".")));
    grades.lines().forEach(System.out::println);
    return complete ? 0 : 1;
  }
}
