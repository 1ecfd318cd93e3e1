package dev.eoslint.benchmarks.company;

import dev.eoslint.benchmarks.TextTable;
import dev.eoslint.benchmarks.company.Sweep.Trial;
import dev.eoslint.benchmarks.compare.Worker;
import dev.eoslint.benchmarks.rounds.Row;
import dev.eoslint.benchmarks.speed.Copies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the sweep. It exits with 1 if a weaker result is unexplained, or a tree is left out. */
@Command(
    name = "company",
    description = "Lists the results of a service that get weaker in other company.",
    mixinStandardHelpOptions = true)
public final class CompanyCommand implements Callable<Integer> {

  @Option(names = "--home", required = true, description = "The checkout of eoslint.")
  private Path home = Path.of("");

  @Option(names = "--services", paramLabel = "N", description = "Try at most N services of a tree.")
  private int services = Integer.MAX_VALUE;

  @Parameters(index = "0", paramLabel = "JAR")
  private Path jar = Path.of("");

  @Parameters(index = "1..*", arity = "1..*", paramLabel = "TREE")
  private List<Path> trees = new ArrayList<>();

  private final List<Trial> trials = new ArrayList<>();
  private final List<Trial> unexplained = new ArrayList<>();

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new CompanyCommand()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Row> explained = Row.read(home.resolve("verification/benchmarks/company.tsv"));
    Path scratch = Files.createTempDirectory("company");
    int leftOut = 0;
    try (Worker worker =
        Worker.of(
            home.toAbsolutePath().resolve("cli/src/main/dist"),
            Files.copy(jar, scratch.resolve("eoslint.jar")))) {
      for (Path tree : trees) {
        Path folder = Files.createDirectory(scratch.resolve("tree"));
        try {
          Monorepo copy = Monorepo.copyOf(tree.toRealPath(), folder);
          new Sweep(worker, copy).trials(services).forEach(each -> count(each, tree, explained));
        } catch (IOException failed) {
          System.err.println("error: " + tree + " is left out. " + failed.getMessage());
          leftOut++;
        }
        Copies.delete(folder);
      }
    } finally {
      Copies.delete(scratch);
    }
    System.out.println(table());
    return leftOut == 0 && unexplained.isEmpty() && !trials.isEmpty() ? 0 : 1;
  }

  private void count(Trial trial, Path tree, List<Row> explained) {
    trials.add(trial);
    if (!trial.kept() && explained.stream().noneMatch(row -> explains(row, trial, tree))) {
      unexplained.add(trial);
      Objection lost = trial.objection();
      System.out.println(
          String.join(
              "\t",
              tree.toString(),
              trial.company().word(),
              lost.check(),
              lost.place().where(),
              trial.service(),
              lost.outcome(),
              lost.text()));
    }
  }

  private static boolean explains(Row row, Trial trial, Path tree) {
    return tree.endsWith(row.text("tree"))
        && List.of(row.text("company").split(" ")).contains(trial.company().word())
        && row.text("check").equals(trial.objection().check())
        && row.text("place").equals(trial.objection().place().where());
  }

  private String table() {
    TextTable table = new TextTable(1, "company", "results", "weaker", "unexplained");
    for (Company company : Company.values()) {
      List<Trial> tried = trials.stream().filter(each -> each.company() == company).toList();
      table.row(
          company.word(),
          tried.size(),
          tried.stream().filter(each -> !each.kept()).count(),
          unexplained.stream().filter(each -> each.company() == company).count());
    }
    return table.render();
  }
}
