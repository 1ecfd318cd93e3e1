package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.lint.suppression.SiblingRules;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A run's findings, matched with the entries of the baseline. */
final class BaselineMatch {

  private final Map<Integer, FindingKey> entries;
  private final Map<Finding, FindingKey> findings;
  private final Matching<Integer> matching;
  private final List<Integer> idleLines;

  /** Matches {@code findings} with the {@code entries}, which are given by line number. */
  BaselineMatch(
      Map<Integer, FindingKey> entries,
      Map<Finding, FindingKey> findings,
      Path root,
      RunScope scope) {
    this.entries = entries;
    this.findings = findings;
    this.matching = new Matching<>(entries, findings, root, SiblingRules::generalOf);
    this.idleLines =
        matching.unmatched().stream().filter(line -> scope.covers(entry(line))).toList();
  }

  boolean accepts(Finding finding) {
    return matching.counterpartOf(finding).isPresent();
  }

  /** Returns a note in {@code file} for each entry whose finding is gone. */
  List<Notice> staleEntries(String file, Predicate<Finding> open) {
    return staleLines(open).stream()
        .map(
            line ->
                note(
                    file,
                    line,
                    "Stale baseline entry: this %s finding in '%s' is gone."
                        .formatted(entry(line).rule(), entry(line).file())))
        .toList();
  }

  /** Returns a note in {@code file} for each entry whose code another rule reports now. */
  List<Notice> replacedEntries(String file, Predicate<Finding> open) {
    List<Notice> notes = new ArrayList<>();
    for (Map.Entry<Integer, String> each : successors(open).entrySet()) {
      FindingKey old = entry(each.getKey());
      String text =
          "This entry accepts %s in '%s', but the same code is now reported as %s."
              .formatted(old.rule(), old.file(), each.getValue());
      notes.add(note(file, each.getKey(), text));
    }
    return notes;
  }

  /** Returns the entries that are not stale, with the current key for those that are matched. */
  List<FindingKey> remainingEntries(Predicate<Finding> open) {
    Map<Integer, FindingKey> remaining = new TreeMap<>(entries);
    staleLines(open).forEach(remaining::remove);
    findings.forEach(
        (finding, key) ->
            matching.counterpartOf(finding).ifPresent(line -> remaining.put(line, key)));
    return List.copyOf(remaining.values());
  }

  private List<Integer> staleLines(Predicate<Finding> open) {
    Map<Integer, String> replaced = successors(open);
    return idleLines.stream().filter(line -> !replaced.containsKey(line)).toList();
  }

  /**
   * Returns, by line, the rule of a new finding at the very code of an unmatched entry. A stronger
   * rule replaces a weaker one, as when replicas are added, so that problem is not gone.
   */
  private Map<Integer, String> successors(Predicate<Finding> open) {
    Map<List<String>, String> rules = new HashMap<>();
    findings.forEach(
        (finding, key) -> {
          if (open.test(finding) && !accepts(finding)) {
            rules.putIfAbsent(codeOf(key), key.rule());
          }
        });
    Map<Integer, String> successors = new TreeMap<>();
    for (int line : idleLines) {
      String rule = rules.get(codeOf(entry(line)));
      if (rule != null) {
        successors.put(line, rule);
      }
    }
    return successors;
  }

  private static List<String> codeOf(FindingKey key) {
    return List.of(key.file(), key.symbol(), key.checksum());
  }

  private static Notice note(String file, int line, String message) {
    return new Notice(Notice.Level.NOTE, new Site(file, line, 1, line, 1), message);
  }

  private FindingKey entry(int line) {
    return Objects.requireNonNull(entries.get(line));
  }
}
