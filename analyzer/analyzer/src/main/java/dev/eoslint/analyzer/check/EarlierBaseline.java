package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.BaselineException;
import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.suppression.SiblingRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The baseline of the merge base.
 *
 * @param stale those of its entries that matched no finding there
 */
record EarlierBaseline(List<FindingKey> entries, List<FindingKey> stale) {

  static final EarlierBaseline NONE = new EarlierBaseline(List.of(), List.of());

  /** Reads it from the copy in which {@code findings} were made. */
  static EarlierBaseline of(LintRequest request, CurrentFindings findings) {
    Path copy = findings.sources().root();
    Path folder = copy.resolve(request.root().relativize(request.folders().baselineFolder()));
    try {
      Map<Integer, FindingKey> entries = new BaselineFile(copy, folder).read();
      return new EarlierBaseline(
          List.copyOf(entries.values()),
          new Matching<>(entries, findings, SiblingRules::generalOf)
              .unmatched().stream().map(entries::get).toList());
    } catch (BaselineException damaged) {
      // Failing would block the very change that repairs the file.
      return NONE;
    }
  }

  /** Returns the lines of the {@code current} entries that were written since. */
  Set<Integer> linesAddedIn(Map<Integer, FindingKey> current) {
    List<FindingKey> before = new ArrayList<>(entries);
    List<Map.Entry<Integer, FindingKey>> added = new ArrayList<>(current.entrySet());
    Pairs.remove(before, added, (old, line) -> old.equals(line.getValue()));
    // A prune rewrites a stale entry whose mistake has returned, which is no decision to accept it.
    before.retainAll(stale);
    Pairs.remove(before, added, (old, line) -> old.place().equals(line.getValue().place()));
    return added.stream().map(Map.Entry::getKey).collect(Collectors.toUnmodifiableSet());
  }
}
