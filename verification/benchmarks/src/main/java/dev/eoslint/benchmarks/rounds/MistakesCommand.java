package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.report.MavenGoal;
import dev.eoslint.benchmarks.report.TreeReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Grades the gate on repositories whose four main mistakes were listed beforehand. */
@Command(
    name = "mistakes",
    description = "Grades the four main checks on model-labelled public repositories.",
    mixinStandardHelpOptions = true)
public final class MistakesCommand implements Callable<Integer> {

  @Mixin private EditedSet set = new EditedSet();

  @Option(
      names = "--plugin",
      paramLabel = "VERSION",
      description =
          "Runs this version of the Maven goal on each service that names its 'build'. Where Maven fails before the goal, the command runs instead.")
  private String plugin = "";

  @Option(names = "--maven-option", paramLabel = "OPTION", description = "An option for Maven.")
  private List<String> mavenOptions = new ArrayList<>();

  /** Runs the program. It exits with 1 if a repository was left out. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new MistakesCommand()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    MistakeGrades grades = new MistakeGrades();
    boolean complete =
        set.forEachService(service ->
            grades.add(
                set.rowsOf(service, "mistakes.tsv"),
                set.rowsOf(service, "findings.tsv"),
                lint(service)));
    System.out.print(grades.render());
    return complete ? 0 : 1;
  }

  private TreeReport lint(Row service) throws IOException, InterruptedException {
    Path copy = set.copyOf(service, List.of("."));
    String application = service.text("application");
    if (!plugin.isEmpty() && service.has("build")) {
      Optional<TreeReport> report =
          new MavenGoal(Stream.concat(Stream.of("mvn"), mavenOptions.stream()).toList(), plugin)
              .check(
                  service.text("repo"),
                  copy.resolve(service.text("build")).normalize(),
                  copy.resolve(application).normalize());
      if (report.isPresent()) {
        return report.get();
      }
      System.err.println("note: Maven did not get to the goal in " + service.text("repo") + ".");
    }
    return set.lint(service, copy, application);
  }
}
