package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A run's findings, matched with the entries of the baseline. */
final class BaselineMatch {

  private final Map<Integer, FindingKey> entries;
  private final Map<Finding, FindingKey> findings;
  private final Matching<Integer> matching;
  private final List<Integer> staleLines;

  /** Matches {@code findings} with the {@code entries}, which are given by line number. */
  BaselineMatch(
      Map<Integer, FindingKey> entries,
      Map<Finding, FindingKey> findings,
      Path root,
      RunScope scope) {
    this.entries = entries;
    this.findings = findings;
    this.matching = new Matching<>(entries, findings, root);
    this.staleLines =
        matching.unmatched().stream().filter(line -> scope.covers(entry(line))).toList();
  }

  boolean accepts(Finding finding) {
    return matching.counterpartOf(finding).isPresent();
  }

  List<Notice> staleEntries() {
    return staleLines.stream().map(this::staleEntry).toList();
  }

  /** Returns the entries that are not stale, with the current key for those that are matched. */
  List<FindingKey> remainingEntries() {
    Map<Integer, FindingKey> remaining = new TreeMap<>(entries);
    staleLines.forEach(remaining::remove);
    findings.forEach(
        (finding, key) ->
            matching.counterpartOf(finding).ifPresent(line -> remaining.put(line, key)));
    return List.copyOf(remaining.values());
  }

  private Notice staleEntry(int line) {
    return new Notice(
        Notice.Level.NOTE,
        new Site(BaselineFile.NAME, line, 1, line, 1),
        "Stale baseline entry: this %s finding in '%s' is gone."
            .formatted(entry(line).rule(), entry(line).file()));
  }

  private FindingKey entry(int line) {
    return Objects.requireNonNull(entries.get(line));
  }
}
