package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.source.Folders;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  /**
   * Returns those of some alternatives that production can run with: the ones that are named for
   * it, or else all that are not named for development, or else all.
   */
  public static <T> List<T> inProduction(List<T> all, Function<T, String> path) {
    List<String> paths = all.stream().map(path).distinct().toList();
    return Stream.<Predicate<String>>of(
            Guess.PRODUCTION_WORD::occursIn, name -> !Guess.DEVELOPMENT_WORD.occursIn(name))
        .map(
            test ->
                all.stream().filter(each -> test.test(nameOf(path.apply(each), paths))).toList())
        .filter(some -> !some.isEmpty())
        .findFirst()
        .orElse(all);
  }
}
