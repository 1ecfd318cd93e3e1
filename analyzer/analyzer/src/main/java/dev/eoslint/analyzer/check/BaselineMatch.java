package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.CallerKey;
import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.lint.EffectCallers;
import dev.eoslint.analyzer.lint.Mistakes;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.SiblingRules;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A run's findings, matched with the entries of the baseline. */
final class BaselineMatch {

  private final Map<Integer, FindingKey> entries;
  private final Map<Finding, FindingKey> findings;
  private final Matching<Integer> matching;
  private final List<Integer> idleLines;
  private final Map<Finding, Integer> merged;
  private final RunScope scope;
  private final AcceptedCallers callers;
  private final Map<Finding, AcceptedCallers.Change> callerChanges = new HashMap<>();

  /** Matches {@code findings} with the {@code entries}, which are given by line number. */
  BaselineMatch(
      Map<Integer, FindingKey> entries,
      CurrentFindings findings,
      Mistakes mistakes,
      RunScope scope,
      AcceptedCallers callers) {
    this.callers = callers;
    this.entries = entries;
    this.findings = findings.open();
    this.scope = scope;
    this.matching = new Matching<>(entries, findings, SiblingRules::generalOf);
    this.merged = new LinkedHashMap<>(MergedPlaces.of(entries, findings, matching, mistakes));
    merged.putAll(LoweredPlaces.of(entries, this.findings, matching));
    this.idleLines =
        matching.unmatched().stream().filter(line -> scope.covers(entry(line))).toList();
  }

  boolean accepts(Finding finding) {
    return merged.containsKey(finding) || acceptingEntry(finding).isPresent();
  }

  /** Returns whether an entry accepts the finding and tells its severity and kind. */
  boolean acceptsForCertain(Finding finding) {
    return acceptingEntry(finding).flatMap(FindingKey::extent).isPresent();
  }

  /** Returns whether an entry accepts the finding and was written for its very code. */
  boolean acceptsUnedited(Finding finding) {
    return acceptingEntry(finding)
        .filter(entry -> entry.checksum().equals(key(finding).checksum()))
        .isPresent();
  }

  private Optional<FindingKey> acceptingEntry(Finding finding) {
    return matching
        .counterpartOf(finding)
        .map(this::entry)
        .filter(_ -> !matching.outgrows(finding) && callersOf(finding).added().isEmpty());
  }

  private AcceptedCallers.Change callersOf(Finding finding) {
    return callerChanges.computeIfAbsent(
        finding, any -> callers.since(namedCallers(finding), finding));
  }

  /** Returns the pipelines that the finding's entry names. */
  List<CallerKey> namedCallers(Finding finding) {
    List<CallerKey> all = new ArrayList<>();
    for (int line : matching.counterpartsOf(finding)) {
      List<CallerKey> named = withThoseOfTwins(entry(line));
      named.forEach(all::remove);
      all.addAll(named);
    }
    return all;
  }

  /** A merge of two branches that each accepted a caller leaves two lines for one call. */
  private List<CallerKey> withThoseOfTwins(FindingKey entry) {
    List<CallerKey> all = new ArrayList<>(entry.callers());
    for (int line : all.isEmpty() ? List.<Integer>of() : idleLines) {
      FindingKey twin = entry(line);
      if (twin.rule().equals(entry.rule()) && codeOf(twin).equals(codeOf(entry))) {
        twin.callers().forEach(all::remove);
        all.addAll(twin.callers());
      }
    }
    return all;
  }

  /** Returns the findings that are new only for some of their callers, with those. */
  Map<Finding, List<EffectCallers.Caller>> addedCallers() {
    return findings.keySet().stream()
        .filter(each -> !namedCallers(each).isEmpty() && !matching.outgrows(each))
        .filter(each -> !callersOf(each).added().isEmpty())
        .collect(Collectors.toMap(each -> each, each -> callersOf(each).added()));
  }

  /** Returns the accepted findings whose entries the {@code earlier} baseline had already. */
  List<Finding> acceptedBy(EarlierBaseline earlier) {
    Set<Integer> later = earlier.linesAddedIn(entries);
    return findings.keySet().stream()
        .filter(this::accepts)
        .filter(
            each -> matching.counterpartOf(each).filter(line -> !later.contains(line)).isPresent())
        .toList();
  }

  /** Returns a note in {@code file} for each entry that accepts its finding only loosely. */
  List<Notice> driftedEntries(String file, Predicate<Finding> shown, Predicate<Drift> wanted) {
    List<Notice> notes = new ArrayList<>();
    for (Finding finding : findings.keySet()) {
      if (scope.isComplete() && acceptingEntry(finding).isPresent()) {
        int line = matching.counterpartOf(finding).orElseThrow();
        // A finding in a library may be more severe for an application outside this run.
        Drift.between(entry(line), key(finding), callersOf(finding).outdated())
            .filter(drift ->
                scope.covers(entry(line)) || (shown.test(finding) && drift != Drift.MILDER))
            .filter(wanted)
            .ifPresent(drift -> notes.add(note(file, line, drift.describe(entry(line)))));
      }
    }
    return notes.stream().sorted().toList();
  }

  /**
   * Returns notes in {@code file} on what the entries of earlier releases accept without telling
   * it.
   */
  List<Notice> vagueEntries(String file, List<Finding> baselined) {
    List<Finding> accepted = baselined.stream().filter(scope::vouchesFor).toList();
    List<Notice> notes = new ArrayList<>();
    if (!accepted.stream().allMatch(this::acceptsForCertain)) {
      notes.add(
          note(
              file,
              1,
              "Entries of an earlier release accept their findings at any severity. Prune the baseline to record the current ones."));
    }
    accepted.stream()
        .filter(merged::containsKey)
        .collect(
            Collectors.groupingBy(
                merged::get,
                Collectors.mapping(each -> each.site().toString(), Collectors.joining(", "))))
        .forEach((line, places) ->
            notes.add(
                note(
                    file,
                    line,
                    "This entry of an earlier release also accepts the same mistake at %s."
                        .formatted(places))));
    return notes;
  }

  /** Returns a note in {@code file} for each entry whose mistake is gone. */
  List<Notice> staleEntries(String file, Predicate<Finding> open) {
    return staleLines(open).stream()
        .filter(line -> !isOfUnchecked(line))
        .map(line -> staleNote(file, line))
        .toList();
  }

  /** Returns those of the same notes whose mistake is certainly fixed, with its severity. */
  Map<Notice, Severity> fixedEntries(String file, Predicate<Finding> open) {
    return staleLines(open).stream()
        .filter(line -> !isOfUnchecked(line) && scope.hasReadLibrariesOf(entry(line)))
        .collect(
            Collectors.toMap(line -> staleNote(file, line), line -> scope.severityOf(entry(line))));
  }

  /**
   * Returns the same for the entries of places that were not checked. They fail no run, since a
   * release that follows more code settles such a place without any edit.
   */
  List<Notice> settledEntries(String file, Predicate<Finding> open) {
    Set<List<String>> reopened =
        findings.keySet().stream()
            .filter(each -> open.test(each) && !accepts(each))
            .map(each -> key(each).place())
            .collect(Collectors.toSet());
    return staleLines(open).stream()
        .filter(this::isOfUnchecked)
        .map(line ->
            reopened.contains(entry(line).place())
                ? note(
                    file,
                    line,
                    "This entry no longer accepts %s in '%s': its check, value or call has changed."
                        .formatted(entry(line).rule(), entry(line).file()))
                : staleNote(file, line))
        .toList();
  }

  private boolean isOfUnchecked(int line) {
    return entry(line).rule().equals(MainCheckAccount.RULE);
  }

  private Notice staleNote(String file, int line) {
    return note(
        file,
        line,
        "Stale baseline entry: this %s finding in '%s' is gone."
            .formatted(entry(line).rule(), entry(line).file()));
  }

  /**
   * Returns a note in {@code file} for each entry whose code another rule reports now, or whose
   * finding has become worse.
   */
  List<Notice> replacedEntries(String file, Predicate<Finding> open) {
    List<Notice> notes = new ArrayList<>();
    for (Map.Entry<Integer, String> each : successors(open).entrySet()) {
      FindingKey old = entry(each.getKey());
      String text =
          "This entry accepts %s in '%s', but the same code is now reported as %s."
              .formatted(old.rule(), old.file(), each.getValue());
      notes.add(note(file, each.getKey(), text));
    }
    for (Finding finding : findings.keySet()) {
      if (open.test(finding) && matching.outgrows(finding)) {
        int line = matching.counterpartOf(finding).orElseThrow();
        String change =
            key(finding).isWorseThan(entry(line))
                ? "the finding has become more severe"
                : "the call has another table or address, or is made once more";
        String text =
            "This entry no longer accepts %s in '%s': %s."
                .formatted(finding.rule(), finding.site().file(), change);
        notes.add(note(file, line, text));
      }
    }
    return notes;
  }

  /**
   * Returns the entries that are neither stale nor replaced by those {@code toAdd}, with the
   * current key of what they accept.
   */
  List<FindingKey> remainingEntries(Predicate<Finding> shown, Predicate<Finding> toAdd) {
    Map<Integer, FindingKey> remaining = new TreeMap<>(entries);
    Set<Integer> owned =
        findings.keySet().stream()
            .flatMap(finding -> matching.ownCounterpartOf(finding).stream())
            .collect(Collectors.toSet());
    staleLines(shown.and(toAdd.negate())).forEach(remaining::remove);
    // Of the entries that have become one call, only the finding's own one is written anew below.
    findings.keySet().stream()
        .filter(finding -> accepts(finding) || toAdd.test(finding))
        .flatMap(finding -> matching.counterpartsOf(finding).stream())
        .filter(line -> scope.covers(entry(line)) && !owned.contains(line))
        .forEach(remaining::remove);
    for (Finding finding : findings.keySet()) {
      matching
          .ownCounterpartOf(finding)
          .filter(line -> scope.vouchesFor(finding) || scope.covers(entry(line)))
          .ifPresent(line -> {
            if (accepts(finding)) {
              // The code that was not read may make the finding more severe than it looks now.
              remaining.put(
                  line,
                  scope.isComplete()
                      ? updated(entry(line), finding)
                      : key(finding).withExtent(entry(line).extent()));
            } else if (toAdd.test(finding)) {
              remaining.remove(line);
            }
          });
    }
    return List.copyOf(remaining.values());
  }

  /**
   * Returns entries for the new findings {@code toAdd}, and for the accepted places that have none
   * of their own.
   */
  List<FindingKey> newEntries(Predicate<Finding> toAdd) {
    return findings.keySet().stream()
        .filter(scope::vouchesFor)
        .filter(
            each -> accepts(each) ? matching.ownCounterpartOf(each).isEmpty() : toAdd.test(each))
        .map(this::entryFor)
        .toList();
  }

  /** Returns the finding's new entry. It keeps what this run may have left out. */
  private FindingKey updated(FindingKey old, Finding finding) {
    return scope.covers(old) ? entryFor(finding) : entryFor(finding).withChecksAndCallsOf(old);
  }

  private FindingKey entryFor(Finding finding) {
    // An entry of an earlier release accepts every caller, and a partial run may not see them all.
    boolean staysOpen =
        accepts(finding) && namedCallers(finding).isEmpty() && !scope.coversFileOf(key(finding));
    return staysOpen ? key(finding) : key(finding).withCallers(callersOf(finding).updated());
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
    findings.forEach((finding, key) -> {
      if (open.test(finding) && !accepts(finding)) {
        rules.putIfAbsent(codeOf(key), key.rule());
      }
    });
    Map<Integer, String> successors = new TreeMap<>();
    for (int line : idleLines) {
      String rule = rules.get(codeOf(entry(line)));
      if (rule != null && !rule.equals(entry(line).rule())) {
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

  private FindingKey key(Finding finding) {
    return Objects.requireNonNull(findings.get(finding));
  }
}
