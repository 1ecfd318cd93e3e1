package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The findings that a check leaves out because they are not new.
 *
 * @param baselined those that the baseline accepts
 * @param preexisting the others that the merge base has too
 * @param staleEntries a note for each baseline entry whose finding is gone; they are also among the
 *     notices of the result
 */
public record KnownFindings(
    List<Finding> baselined, List<Finding> preexisting, List<Notice> staleEntries) {

  /** Nothing was left out. */
  public static final KnownFindings NONE = new KnownFindings(List.of(), List.of(), List.of());

  public KnownFindings {
    baselined = List.copyOf(baselined);
    preexisting = List.copyOf(preexisting);
    staleEntries = List.copyOf(staleEntries);
  }

  /** Returns the baselined and the preexisting findings. */
  public Stream<Finding> all() {
    return Stream.concat(baselined.stream(), preexisting.stream());
  }

  KnownFindings filter(Predicate<Finding> kept) {
    return new KnownFindings(
        baselined.stream().filter(kept).toList(),
        preexisting.stream().filter(kept).toList(),
        staleEntries);
  }
}
