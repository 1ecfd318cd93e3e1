package dev.eoslint.analyzer.lint;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Finds the name that a user probably meant. */
public final class NearestName {

  private NearestName() {}

  /**
   * Returns the name that the fewest edits turn {@code written} into, the first in alphabetical
   * order of several. Letter case does not count.
   *
   * @return empty when every name differs in more than a third of what is written, so that naming
   *     it would only confuse
   */
  public static Optional<String> to(String written, Collection<String> names) {
    int mostEdits = written.length() / 3;
    return names.stream()
        .filter(name -> Math.abs(name.length() - written.length()) <= mostEdits)
        .filter(name -> edits(written, name) <= mostEdits)
        .min(
            Comparator.comparingInt((String name) -> edits(written, name))
                .thenComparing(Comparator.naturalOrder()));
  }

  /** Returns the question {@code " Did you mean 'name'?"}, or nothing when no name is near. */
  public static String question(String written, Collection<String> names) {
    return to(written, names).map(" Did you mean '%s'?"::formatted).orElse("");
  }

  private static int edits(String from, String to) {
    return new DamerauLevenshteinDistance()
        .apply(from.toLowerCase(Locale.ROOT), to.toLowerCase(Locale.ROOT));
  }
}
