package dev.eoslint.benchmarks.rounds;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.report.EoslintCommand;
import dev.eoslint.benchmarks.report.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lints and maps the services of some rounds, and grades the results. */
@Command(
    name = "services",
    description = "Grades eoslint on model-labelled public services.",
    mixinStandardHelpOptions = true)
public final class ServicesCommand implements Callable<Integer> {

  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private final PrintWriter out;
  private final PrintWriter err;

  @Parameters(
      index = "0",
      paramLabel = "TREES",
      description =
          "The folder that holds each repository at its commit as 'owner+name', and its class"
              + " path, if any, as 'owner+name.classpath'.")
  private Path trees = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "ROUND",
      description = "The rounds to grade. Default: all.")
  private List<String> names = List.of();

  @Option(names = "--eoslint", required = true, description = "The launcher of eoslint.")
  private Path eoslint = Path.of("");

  @Option(names = "--rounds", required = true, description = "The folder of the rounds.")
  private Path rounds = Path.of("");

  ServicesCommand(PrintWriter out, PrintWriter err) {
    this.out = out;
    this.err = err;
  }

  /** Runs the program. It exits with 1 if a service was left out, and with 2 for malformed data. */
  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    System.exit(new CommandLine(new ServicesCommand(out, err)).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Round> chosen = new ArrayList<>();
    try {
      for (Path folder : folders()) {
        chosen.add(Round.read(folder));
      }
    } catch (IllegalArgumentException malformed) {
      err.println("error: " + malformed.getMessage());
      return 2;
    }
    Grades grades = new Grades();
    boolean complete = true;
    for (Round round : chosen) {
      for (String repository : round.commits().keySet()) {
        try {
          grade(round, repository, grades);
        } catch (IOException failed) {
          err.println("error: " + repository + " is left out. " + failed.getMessage());
          complete = false;
        }
      }
    }
    out.print(grades.render());
    out.flush();
    return complete ? 0 : 1;
  }

  private List<Path> folders() throws IOException {
    if (!names.isEmpty()) {
      return names.stream().map(rounds::resolve).toList();
    }
    try (Stream<Path> all = Files.list(rounds)) {
      return all.filter(Files::isDirectory).sorted().toList();
    }
  }

  private void grade(Round round, String repository, Grades grades)
      throws IOException, InterruptedException {
    Checkout checkout = Checkout.in(trees, repository);
    Path tree = checkout.require(round.commits().getOrDefault(repository, "it"));
    Launcher launcher = Launcher.uncached(eoslint);
    // The rounds also judge the infos, most of which a default check does not look for.
    List<String> withInfos = new ArrayList<>(checkout.options());
    withInfos.add("--fail-on=info");
    grades.add(
        round,
        repository,
        new EoslintCommand(launcher, withInfos, PATIENCE)
            .lint(repository, tree)
            .orThrow()
            .report()
            .findings(),
        new EoslintCommand(launcher, checkout.options(), PATIENCE).map(tree).pipelines());
  }
}
