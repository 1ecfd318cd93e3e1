package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import dev.eoslint.benchmarks.report.Launcher;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * One command line, answered from a file if that holds its outcome. The file has eoslint's own
 * output, so it outlasts changes to the comparison.
 */
final class KeptRun implements Launcher {
  private final Path file;
  private final Launcher launcher;
  private final Optional<Outcome> earlier;
  private Optional<Outcome> latest = Optional.empty();

  KeptRun(Path file, Launcher launcher, boolean again) {
    this.file = file;
    this.launcher = launcher;
    this.earlier = again ? Optional.empty() : read(file);
  }

  @Override
  public Outcome run(List<String> arguments, Path folder, Duration patience)
      throws IOException, InterruptedException {
    if (earlier.isPresent()) {
      return earlier.get();
    }
    Outcome outcome = launcher.run(arguments, folder, patience);
    latest = Optional.of(outcome);
    return outcome;
  }

  boolean isReused() {
    return earlier.isPresent();
  }

  /** Writes the outcome, once the caller has found it sound. */
  void keep() throws IOException {
    if (latest.isPresent()) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(bytes))) {
        OutcomeBytes.write(latest.get(), out);
      }
      AtomicFile.write(file, bytes.toByteArray());
    }
  }

  private static Optional<Outcome> read(Path file) {
    try (InputStream bytes = Files.newInputStream(file);
        DataInputStream in = new DataInputStream(new GZIPInputStream(bytes))) {
      Outcome outcome = OutcomeBytes.read(in);
      // Gzip tests its checksum only at the end.
      return in.read() < 0 ? Optional.of(outcome) : Optional.empty();
    } catch (IOException missingOrDamaged) {
      return Optional.empty();
    }
  }
}
