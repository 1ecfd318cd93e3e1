package dev.eoslint.benchmarks.report;

import dev.eoslint.benchmarks.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The goal {@code check} with default settings, in a project's own build. Nothing is compiled.
 *
 * @param maven the command and its options
 * @param version the version of the plugin, which Maven must be able to resolve
 */
public record MavenGoal(List<String> maven, String version) {
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  public MavenGoal {
    maven = List.copyOf(maven);
  }

  /**
   * Returns the report on a module and those that it needs; nothing if Maven does not get to the
   * goal, as when a parent POM is private.
   *
   * @param build the folder of the root POM
   */
  public Optional<TreeReport> check(String repository, Path build, Path module)
      throws IOException, InterruptedException {
    Path report = build.resolve("target/eoslint/default.json");
    Files.deleteIfExists(report);
    List<String> command = new ArrayList<>(maven);
    if (!module.equals(build)) {
      command.addAll(List.of("--projects", build.relativize(module).toString(), "--also-make"));
    }
    command.addAll(
        List.of(
            "--batch-mode",
            "dev.eoslint:eoslint-maven-plugin:" + version + ":check",
            "-Deoslint.jsonFile=" + report));
    String log = ChildProcess.run(command, build, PATIENCE).output();
    Files.createDirectories(report.resolveSibling(""));
    Files.writeString(Path.of(report + ".log"), log);
    return Files.exists(report)
        ? Optional.of(TreeReport.parse(repository, Files.readString(report)))
        : Optional.empty();
  }
}
