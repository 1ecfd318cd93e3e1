package dev.eoslint.benchmarks.rounds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies one service out of its repository, and inserts the lines that turn Kafka transactions on.
 */
public final class SwitchedCopy {
  private SwitchedCopy() {}

  /**
   * Copies {@code folders} and the files of the folders above them, which hold the parents' builds.
   */
  public static void write(Path tree, List<String> folders, List<Row> edits, Path copy)
      throws IOException {
    List<Path> roots = folders.stream().map(folder -> tree.resolve(folder).normalize()).toList();
    try (Stream<Path> all = Files.walk(tree)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(tree.resolve(".git"))
            && roots.stream()
                .anyMatch(
                    root -> file.startsWith(root) || root.startsWith(file.resolveSibling("")))) {
          Path target = copy.resolve(tree.relativize(file));
          Files.createDirectories(target.resolveSibling(""));
          Files.copy(file, target);
        }
      }
    }
    // From the last line up, so that the numbers of the earlier ones still hold.
    List<Row> ordered = new ArrayList<>(edits);
    ordered.sort(Comparator.comparing(edit -> edit.number("after")));
    Collections.reverse(ordered);
    for (Row edit : ordered) {
      insert(copy.resolve(edit.text("file")), edit.number("after"), edit.text("line"));
    }
  }

  /** ISO 8859-1 keeps the bytes of any encoding. */
  private static void insert(Path file, int after, String line) throws IOException {
    List<String> lines =
        new ArrayList<>(
            Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of());
    if (after > lines.size()) {
      throw new IOException(file + " has no line " + after + ".");
    }
    lines.add(after, line);
    Files.createDirectories(file.resolveSibling(""));
    Files.write(file, lines, StandardCharsets.ISO_8859_1);
  }
}
