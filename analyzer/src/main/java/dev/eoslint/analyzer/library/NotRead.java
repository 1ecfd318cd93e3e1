package dev.eoslint.analyzer.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The packages that eoslint knows by their behavior, or has no reason to look into. */
final class NotRead {
  private static final List<String> FOLDERS = load();

  private NotRead() {}

  private static List<String> load() {
    try (InputStream table =
        Objects.requireNonNull(NotRead.class.getResourceAsStream("not-read.txt"))) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.replace('.', '/'))
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Takes the folder of a package in a jar, with its final slash. */
  static boolean covers(String folder) {
    return FOLDERS.stream().anyMatch(folder::startsWith);
  }
}
