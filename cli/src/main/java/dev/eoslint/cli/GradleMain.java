package dev.eoslint.cli;

import dev.eoslint.analyzer.source.Deferred;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the Gradle plugin starts in a JVM of its own. It is not meant for people or scripts. */
public final class GradleMain {
  private GradleMain() {}

  /**
   * Runs a task, and ends the process with 1 if it fails.
   *
   * @param arguments the name of the task, the file with its {@link GradleValues}, and the file to
   *     write the reason of a failure to
   */
  public static void main(String[] arguments) throws IOException {
    Surroundings surroundings =
        new Surroundings(
            InputStream.nullInputStream(),
            System.out,
            System.out,
            Map.of(),
            Path.of("").toAbsolutePath(),
            false);
    Optional<String> failure =
        new GradleRun(
                new GradleValues(List.of(Path.of(arguments[1]))),
                new Deferred<>(Main::linter),
                surroundings)
            .failure(arguments[0]);
    if (failure.isPresent()) {
      Files.writeString(Path.of(arguments[2]), failure.get());
    }
    System.out.flush();
    System.exit(failure.isPresent() ? 1 : 0);
  }
}
