package dev.eoslint.benchmarks.rounds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies one service out of its repository, and applies the edits that turn Kafka transactions on
 * or insert mistakes.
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
    for (String file : edits.stream().map(edit -> edit.text("file")).distinct().toList()) {
      edit(
          copy.resolve(file),
          edits.stream().filter(edit -> edit.text("file").equals(file)).toList());
    }
  }

  /** ISO 8859-1 keeps the bytes of any encoding. */
  private static void edit(Path file, List<Row> edits) throws IOException {
    List<String> original =
        Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
    List<String> lines = new ArrayList<>();
    int next = 0;
    for (Row edit :
        edits.stream().sorted(Comparator.comparing(row -> row.number("after"))).toList()) {
      int after = edit.number("after");
      int end = after + (edit.has("delete") ? edit.number("delete") : 0);
      if (end > original.size()) {
        throw new IOException(file + " has no line " + end + ".");
      }
      lines.addAll(original.subList(Math.min(next, after), after));
      lines.add(edit.text("line"));
      next = Math.max(next, end);
    }
    lines.addAll(original.subList(next, original.size()));
    Files.createDirectories(file.resolveSibling(""));
    Files.write(file, lines, StandardCharsets.ISO_8859_1);
  }
}
