package dev.eoslint.benchmarks.plant;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.eoslint.benchmarks.compare.Worker;
import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.rounds.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The three phases of the sweep. Each exits with 1 if it has left out a repository. */
@Command(
    name = "plant",
    description = "Counts the planted mistakes that fail the default gate.",
    mixinStandardHelpOptions = true,
    scope = CommandLine.ScopeType.INHERIT)
public final class PlantCommand {
  private static final String PLANTS = "plants.tsv";
  private static final List<String> GATE =
      List.of("check", "--min-severity=warning", "--format=json", ".");

  @Option(names = "--home", required = true, description = "The checkout of eoslint.")
  private Path home = Path.of("");

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new PlantCommand()).execute(arguments));
  }

  @Command(name = "copy", description = "Copies the trees, and plants the mistakes in the copies.")
  int copy(
      @Parameters(paramLabel = "TREES") Path trees,
      @Parameters(paramLabel = "COPIES") Path copies,
      @Option(
              names = "--unplanted",
              paramLabel = "FOLDER",
              description = "Also write the switched services there, without plants.")
          Optional<Path> unplanted)
      throws IOException {
    if (Files.exists(copies.resolve(PLANTS))) {
      System.err.println("error: " + copies + " has plants already. Name a new folder.");
      return 2;
    }
    List<String> lines = new ArrayList<>(List.of(Plant.HEADER));
    int exitCode = 0;
    for (Row repository : sample().repositories()) {
      boolean switched = Sample.isSwitched(repository);
      try {
        Path copy = sample().copy(repository, trees, copies);
        new Planter(repository.text("repo"), copy, switched)
            .plant()
            .forEach(plant -> lines.add(plant.row()));
        if (switched && unplanted.isPresent()) {
          sample().copy(repository, trees, unplanted.get());
        }
      } catch (IOException failed) {
        exitCode = leaveOut(repository.text("repo"), String.valueOf(failed.getMessage()));
      }
    }
    Files.write(Files.createDirectories(copies).resolve(PLANTS), lines);
    return exitCode;
  }

  @Command(
      name = "lint",
      description = "Runs the gate, in one JVM, on each copy that has plants and no report yet.")
  int lint(
      @Parameters(paramLabel = "JAR") Path jar,
      @Parameters(paramLabel = "COPIES") Path copies,
      @Parameters(paramLabel = "REPORTS") Path reports)
      throws IOException, InterruptedException {
    Files.createDirectories(reports);
    int exitCode = 0;
    try (Worker worker =
        Worker.of(home.toAbsolutePath().resolve("cli/src/main/dist"), jar.toRealPath())) {
      for (String repository : plantsIn(copies).keySet()) {
        if (Files.exists(reportOf(repository, reports))) {
          continue;
        }
        var outcome =
            worker.run(GATE, Checkout.in(copies, repository).root(), Duration.ofMinutes(10));
        if (outcome.output().isBlank()) {
          exitCode = leaveOut(repository, "No report. " + outcome.errors().strip());
        } else {
          Files.writeString(reportOf(repository, reports), outcome.output());
        }
      }
    }
    return exitCode;
  }

  @Command(name = "grade", description = "Grades the reports, which are named 'owner+name.json'.")
  int grade(
      @Parameters(paramLabel = "COPIES") Path copies,
      @Parameters(paramLabel = "REPORTS") Path reports)
      throws IOException {
    List<Row> exclusions = sample().exclusions();
    ObjectMapper mapper = new ObjectMapper();
    Tally tally = new Tally();
    int exitCode = 0;
    for (Map.Entry<String, List<Plant>> repository : plantsIn(copies).entrySet()) {
      try {
        JsonNode report = mapper.readTree(reportOf(repository.getKey(), reports).toFile());
        Path copy = Checkout.in(copies, repository.getKey()).root();
        count(new Grader(report, copy, repository.getValue()), exclusions, tally);
      } catch (IOException failed) {
        exitCode = leaveOut(repository.getKey(), String.valueOf(failed.getMessage()));
      }
    }
    System.out.println(tally.render());
    return exitCode;
  }

  private static void count(Grader grader, List<Row> exclusions, Tally tally) throws IOException {
    for (Plant plant : grader.plants()) {
      Grade grade = grader.grade(plant);
      boolean excluded = exclusions.stream().anyMatch(plant::isListedBy);
      tally.add(plant.kind(), excluded ? Grade.EXCLUDED : grade);
      String subject = plant.kind().word() + "  " + plant.where();
      if (excluded && grade == Grade.FAILS) {
        System.out.println("excluded-but-fails  " + subject);
      } else if (!excluded && grade != Grade.FAILS) {
        System.out.println(
            grade.word()
                + "  "
                + subject
                + grader.nearestRow(plant).map(row -> "  " + row).orElse(""));
      }
    }
  }

  private Sample sample() {
    return new Sample(home.resolve("verification/benchmarks"));
  }

  private static Map<String, List<Plant>> plantsIn(Path copies) throws IOException {
    return Row.read(copies.resolve(PLANTS).toRealPath()).stream()
        .map(Plant::of)
        .collect(Collectors.groupingBy(Plant::repository, TreeMap::new, Collectors.toList()));
  }

  private static Path reportOf(String repository, Path reports) {
    return reports.resolve(Checkout.folderOf(repository) + ".json");
  }

  private static int leaveOut(String repository, String reason) {
    System.err.println("error: " + repository + " is left out. " + reason);
    return 1;
  }
}
