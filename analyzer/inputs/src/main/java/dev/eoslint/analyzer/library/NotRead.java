package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;

/** The packages that eoslint knows by their behavior, or has no reason to look into. */
final class NotRead {
  private static final List<String> FOLDERS =
      DataTable.lines(NotRead.class, "not-read.txt").stream()
          .map(line -> line.replace('.', '/'))
          .toList();

  private NotRead() {}

  /** Takes the folder of a package in a jar, with its final slash. */
  static boolean covers(String folder) {
    return FOLDERS.stream().anyMatch(folder::startsWith);
  }
}
