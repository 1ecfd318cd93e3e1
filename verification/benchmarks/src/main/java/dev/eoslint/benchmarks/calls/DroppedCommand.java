package dev.eoslint.benchmarks.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.eoslint.benchmarks.TextTable;
import dev.eoslint.benchmarks.calls.TreeSweep.Account;
import dev.eoslint.benchmarks.compare.Tree;
import dev.eoslint.benchmarks.compare.TreeSearch;
import dev.eoslint.benchmarks.compare.Worker;
import dev.eoslint.benchmarks.report.Launcher;
import dev.eoslint.benchmarks.rounds.Row;
import dev.eoslint.benchmarks.speed.Copies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the sweep on a folder of trees. It exits with 1 if anything is unexplained. */
@Command(
    name = "dropped",
    description = "Lists the writes and requests of transactional listeners that have no outcome.",
    mixinStandardHelpOptions = true,
    exitCodeOnExecutionException = 2)
public final class DroppedCommand implements Callable<Integer> {
  /** Other trees have no listeners, and need no map. */
  private static final Pattern LISTENER_FRAMEWORK =
      Pattern.compile("org\\.springframework|io\\.micronaut|reactive\\.messaging");

  private static final List<String> MAP = List.of("map", "--format=json", ".");
  private static final List<String> GATE =
      List.of("check", "--min-severity=warning", "--format=json", ".");

  @Option(names = "--home", required = true, description = "The checkout of eoslint.")
  private Path home = Path.of("");

  @Parameters(index = "0", paramLabel = "JAR")
  private Path jar = Path.of("");

  @Parameters(index = "1", paramLabel = "TREES", description = "Holds trees, at any depth.")
  private Path trees = Path.of("");

  @Parameters(
      index = "2",
      paramLabel = "REPORTS",
      description = "Keeps the reports and maps of this jar. Only missing ones are written.")
  private Path reports = Path.of("");

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new DroppedCommand()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Row> unreachable = Row.read(home.resolve("verification/benchmarks/unreachable.tsv"));
    List<Account> accounts = new ArrayList<>();
    int listeners = 0;
    try (Worker worker =
        Worker.of(home.toAbsolutePath().resolve("cli/src/main/dist"), jar.toRealPath())) {
      for (Tree tree : new TreeSearch(List.of(trees)).trees()) {
        Path root = tree.checkout().root();
        String name = trees.toAbsolutePath().normalize().relativize(root).toString();
        Sources sources = new Sources(root);
        if (!sources.mention(LISTENER_FRAMEWORK)) {
          continue;
        }
        JsonNode map = output(worker, MAP, tree, reports.resolve(name + ".map.json"));
        TreeSweep sweep = new TreeSweep(root, sources, map);
        if (sweep.listeners() == 0) {
          continue;
        }
        listeners += sweep.listeners();
        sweep
            .effects(
                output(worker, GATE, tree, reports.resolve(name + ".json")),
                listedFor(tree, unreachable))
            .forEach((place, effect) -> {
              accounts.add(effect.account());
              if (effect.account() == Account.UNEXPLAINED) {
                System.out.println(name + "/" + place + "  " + effect.description());
              }
            });
      }
    }
    System.out.print(summary(listeners, accounts));
    if (accounts.isEmpty()) {
      System.err.println("error: No transactional listener reaches a write or a request.");
      return 2;
    }
    return accounts.contains(Account.UNEXPLAINED) ? 1 : 0;
  }

  private static Predicate<String> listedFor(Tree tree, List<Row> unreachable) {
    List<Pattern> methods =
        unreachable.stream()
            .filter(row -> row.text("tree").equals(tree.checkout().name()))
            .map(row -> Pattern.compile(row.text("code")))
            .toList();
    return method -> methods.stream().anyMatch(each -> each.matcher(method).matches());
  }

  private static String summary(int listeners, List<Account> accounts) {
    TextTable table =
        new TextTable(0, "Listeners", "Effects", "With a row", "Covered", "Listed", "Unexplained");
    table.row(
        Stream.concat(
                Stream.of(listeners, accounts.size()),
                Stream.of(Account.values()).map(each -> Collections.frequency(accounts, each)))
            .toArray());
    return table.render();
  }

  /** Returns the JSON that {@code kept} holds, and runs the command first if it is missing. */
  private static JsonNode output(Launcher eoslint, List<String> command, Tree tree, Path kept)
      throws IOException, InterruptedException {
    if (!Files.exists(kept)) {
      Path scratch = Files.createTempDirectory("eoslint-dropped");
      try {
        var outcome = eoslint.run(command, tree.isolated(scratch).root(), Duration.ofMinutes(10));
        if (outcome.output().isBlank()) {
          throw new IOException(tree.name() + " has no report. " + outcome.errors().strip());
        }
        Files.createDirectories(kept.toAbsolutePath().resolveSibling(""));
        Files.writeString(kept, outcome.output());
      } finally {
        Copies.delete(scratch);
      }
    }
    return new ObjectMapper().readTree(kept.toFile());
  }
}
