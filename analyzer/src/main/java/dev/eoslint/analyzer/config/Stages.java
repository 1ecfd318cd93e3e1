package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.source.Folders;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Names the files that stand in for each other, such as those of two regions or of dev and prod.
 */
public final class Stages {
  private Stages() {}

  /** Returns the words of a path that not all of its alternatives have, or else its file name. */
  public static String nameOf(String path, Collection<String> all) {
    String own =
        wordsOf(path).stream()
            .filter(word -> !all.stream().allMatch(other -> wordsOf(other).contains(word)))
            .distinct()
            .collect(Collectors.joining("-"));
    return own.isEmpty() ? Folders.name(path) : own;
  }

  private static List<String> wordsOf(String path) {
    return List.of(path.split("[/._-]+"));
  }
}
