package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A private folder that is deleted on closing, or when the process is told to stop. */
@DirectFileAccess("It reads only the folder that it has made.")
final class TemporaryFolder implements AutoCloseable {

  private final Path path;
  private final Thread cleanup;

  TemporaryFolder() throws IOException {
    path = Files.createTempDirectory("eoslint-").toRealPath();
    new RunInput(RunInput.Kind.SCRATCH_FOLDER, path).announce();
    cleanup = new Thread(this::delete, "eoslint-cleanup");
    Runtime.getRuntime().addShutdownHook(cleanup);
  }

  Path path() {
    return path;
  }

  @Override
  public void close() {
    delete();
    try {
      Runtime.getRuntime().removeShutdownHook(cleanup);
    } catch (IllegalStateException shuttingDown) {
      // The hook is already running.
    }
  }

  private synchronized void delete() {
    try (Stream<Path> entries = Files.walk(path)) {
      for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(entry);
      }
    } catch (IOException | UncheckedIOException stillInUse) {
      // A leftover temporary file is no reason to discard the result of a check.
    }
  }
}
