package dev.eoslint.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes a file so that another comparison sees all of it or nothing. */
final class AtomicFile {
  private AtomicFile() {}

  static void write(Path file, byte[] content) throws IOException {
    Path part =
        Files.createTempFile(Files.createDirectories(file.resolveSibling("")), "part", null);
    try {
      Files.move(Files.write(part, content), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
