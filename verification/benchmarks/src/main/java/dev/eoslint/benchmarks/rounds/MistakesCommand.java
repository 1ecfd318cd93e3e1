package dev.eoslint.benchmarks.rounds;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Grades the gate on repositories whose four main mistakes were listed beforehand. */
@Command(
    name = "mistakes",
    description = "Grades the four main checks on model-labelled public repositories.",
    mixinStandardHelpOptions = true)
public final class MistakesCommand implements Callable<Integer> {

  @Mixin private EditedSet set = new EditedSet();

  /** Runs the program. It exits with 1 if a repository was left out. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new MistakesCommand()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    MistakeGrades grades = new MistakeGrades();
    boolean complete =
        set.forEachService(
            service ->
                grades.add(
                    set.rowsOf(service, "mistakes.tsv"),
                    set.rowsOf(service, "findings.tsv"),
                    set.lint(service, List.of("."), service.text("application"))));
    System.out.print(grades.render());
    return complete ? 0 : 1;
  }
}
