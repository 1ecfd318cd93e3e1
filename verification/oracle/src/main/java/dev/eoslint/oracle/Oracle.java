package dev.eoslint.oracle;

import dev.eoslint.oracle.generator.Generator;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.runner.Observation;
import dev.eoslint.oracle.runner.Runner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.springframework.util.FileSystemUtils;

/** The command: generates, runs and lints programs, and prints where the results differ. */
public final class Oracle {

  private Oracle() {}

  /** Takes a seed, a count and optionally a folder for the cache and the disagreeing projects. */
  @SuppressWarnings("SystemOut") // It is a command.
  public static void main(String[] arguments) throws IOException {
    if (arguments.length < 2
        || arguments.length > 3
        || !arguments[0].matches("-?\\d{1,18}")
        || !arguments[1].matches("\\d{1,6}")) {
      System.err.println("Usage: Oracle SEED COUNT [FOLDER]");
      System.exit(2);
    }
    List<Program> programs =
        Generator.programs(Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
    Optional<Path> folder = Arrays.stream(arguments).skip(2).findAny().map(Path::of);
    System.out.print(report(programs, folder));
  }

  static String report(List<Program> programs, Optional<Path> folder) throws IOException {
    List<Observation> observations;
    if (folder.isPresent()) {
      Files.createDirectories(folder.get());
      observations = ObservationCache.observe(programs, folder.get().resolve("observations.tsv"));
      FileSystemUtils.deleteRecursively(folder.get().resolve("disagreements"));
    } else {
      observations = Runner.observe(programs);
    }
    Figures figures = Figures.of(programs, observations);
    StringBuilder report = new StringBuilder();
    for (Comparison comparison : figures.where(c -> !c.disagreements().isEmpty()).comparisons()) {
      report.append(comparison.describe()).append('\n');
      if (folder.isPresent()) {
        Path project = folder.get().resolve("disagreements").resolve(comparison.program().id());
        comparison.program().writeTo(project);
        Files.writeString(project.resolve("DISAGREEMENT"), comparison.describe());
      }
    }
    return report.append(figures.table()).toString();
  }
}
