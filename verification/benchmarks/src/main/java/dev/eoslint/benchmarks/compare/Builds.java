package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.ChildProcess;
import dev.eoslint.benchmarks.ChildProcess.Outcome;
import dev.eoslint.benchmarks.speed.Copies;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarFile;

/**
 * Finds or builds the jar that the user means.
 *
 * @param home the repository of eoslint
 * @param kept the folder for the jars of revisions
 */
record Builds(Path home, Path kept, PrintWriter err) {

  private static final Duration PATIENCE = Duration.ofMinutes(30);

  /** Returns the jar of {@code name}: a jar, a working tree of eoslint or a Git revision. */
  Path jarOf(String name) throws IOException, InterruptedException {
    Path path = Path.of(name).toAbsolutePath();
    if (Files.isRegularFile(path)) {
      if (!isEoslint(path)) {
        throw new IOException("'" + name + "' is not a jar of the eoslint command.");
      }
      return path;
    }
    if (Files.isRegularFile(path.resolve("eoslint"))) {
      err.println("Bringing the jar of '" + name + "' up to date.");
      return build(path);
    }
    Outcome commit =
        ChildProcess.run(
            List.of("git", "rev-parse", "--verify", name + "^{commit}"), home, PATIENCE);
    if (commit.exitCode() != 0) {
      throw new IOException(
          "'" + name + "' is not a jar, a working tree of eoslint or a Git revision.");
    }
    return ofCommit(commit.output().strip());
  }

  private Path ofCommit(String commit) throws IOException, InterruptedException {
    Path jar = kept.resolve(commit + ".jar");
    if (!isEoslint(jar)) {
      err.println("Building " + commit + "; this happens once.");
      Path sources = Files.createTempDirectory("eoslint-build");
      try {
        run(home, "git", "archive", "--output=" + sources.resolve("sources.tar"), commit);
        run(sources, "tar", "-xf", "sources.tar");
        AtomicFile.write(jar, Files.readAllBytes(build(sources)));
      } finally {
        Copies.delete(sources);
      }
    }
    return jar;
  }

  /** The script of each revision knows how to build it. */
  private static Path build(Path sources) throws IOException, InterruptedException {
    run(sources, sources.resolve("eoslint").toString(), "--version");
    return sources.resolve("cli/target/eoslint.jar");
  }

  private static void run(Path folder, String... command) throws IOException, InterruptedException {
    Outcome outcome = ChildProcess.run(List.of(command), folder, PATIENCE);
    if (outcome.exitCode() != 0) {
      throw new IOException(
          "'" + String.join(" ", command) + "' failed.\n" + outcome.errors().strip());
    }
  }

  private static boolean isEoslint(Path file) {
    try (JarFile jar = new JarFile(file.toFile())) {
      return jar.getEntry("dev/eoslint/cli/Main.class") != null;
    } catch (IOException unreadable) {
      return false;
    }
  }
}
