package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The findings that a check leaves out because they are not new.
 *
 * @param baselined those that the baseline accepts
 * @param preexisting the others that the merge base has too
 * @param staleEntries a note for each baseline entry whose finding is gone; they are also among the
 *     notices of the result
 * @param outdatedEntries the same for each entry whose finding was renamed, is less severe now, or
 *     has lost a caller
 * @param fixedEntries the stale entries whose mistake is certainly fixed, each with the severity
 *     that the mistake would have if it came back
 */
public record KnownFindings(
    List<Finding> baselined,
    List<Finding> preexisting,
    List<Notice> staleEntries,
    List<Notice> outdatedEntries,
    Map<Notice, Severity> fixedEntries) {

  /** Nothing was left out. */
  public static final KnownFindings NONE =
      new KnownFindings(List.of(), List.of(), List.of(), List.of(), Map.of());

  public KnownFindings {
    baselined = List.copyOf(baselined);
    preexisting = List.copyOf(preexisting);
    staleEntries = List.copyOf(staleEntries);
    outdatedEntries = List.copyOf(outdatedEntries);
    fixedEntries = Map.copyOf(fixedEntries);
  }

  /** Returns the stale and the outdated entries, in the order of their lines. */
  public List<Notice> entriesToPrune() {
    return Stream.concat(staleEntries.stream(), outdatedEntries.stream()).sorted().toList();
  }

  /** Returns the baselined and the preexisting findings. */
  public Stream<Finding> all() {
    return Stream.concat(baselined.stream(), preexisting.stream());
  }

  KnownFindings filter(Predicate<Finding> kept) {
    return new KnownFindings(
        baselined.stream().filter(kept).toList(),
        preexisting.stream().filter(kept).toList(),
        staleEntries,
        outdatedEntries,
        fixedEntries);
  }
}
