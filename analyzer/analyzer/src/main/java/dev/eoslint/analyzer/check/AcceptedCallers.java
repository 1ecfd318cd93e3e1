package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.CallerKey;
import dev.eoslint.analyzer.lint.EffectCallers.Caller;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the pipelines that make a reported call with those that its baseline entry names. Unlike
 * {@link AddedCallers}, it knows the earlier ones only by their names.
 */
final class AcceptedCallers {

  /**
   * How the callers have changed since an entry was written.
   *
   * @param added those that the entry does not accept
   * @param outdated whether it names one that was renamed or no longer makes the call
   * @param updated what the entry names when it is written anew
   */
  record Change(List<Caller> added, boolean outdated, List<CallerKey> updated) {}

  /**
   * Marks one of several listeners of one name, which stays in the class if this one is renamed.
   */
  private static final String OVERLOADED = "(..)";

  private final LintResult result;
  private final Predicate<String> reported;
  private final Map<Site, CallerKey> keys = new HashMap<>();

  AcceptedCallers(LintResult result, Predicate<String> reported) {
    this.result = result;
    this.reported = reported;
  }

  /** Takes what the entry names. One that names no caller accepts all. */
  Change since(List<CallerKey> named, Finding finding) {
    // All severities are recorded, since strict mode must not make an old caller look new.
    List<Caller> all = distinct(result.owners().callers().atAnySeverity(finding));
    List<Caller> unnamed = new ArrayList<>(all);
    List<CallerKey> missing = new ArrayList<>(named);
    removePairs(missing, unnamed, CallerKey::equals);
    List<CallerKey> unseen = missing.stream().filter(key -> !isSeen(key, unnamed)).toList();
    missing.removeAll(unseen);
    boolean outdated = !missing.isEmpty();

    // A listener that is still there was not renamed, and so excuses no new one.
    missing.removeIf(old ->
        !old.symbol().endsWith(OVERLOADED)
            && entriesIn(old.file()).map(this::keyAt).anyMatch(old::equals));
    removePairs(missing, unnamed, (old, key) -> old.file().equals(key.file()));
    removePairs(missing, unnamed, (old, key) -> old.symbol().equals(key.symbol()));
    List<Caller> harmful =
        distinct(result.owners().callers().of(finding)).stream()
            .filter(caller -> unnamed.stream().map(this::keyOf).anyMatch(keyOf(caller)::equals))
            .toList();
    boolean grown = harmful.size() > missing.size();

    List<Caller> recorded = new ArrayList<>(all);
    if (grown) {
      unnamed.stream().filter(caller -> !caller.isSelected(reported)).forEach(recorded::remove);
    }
    return new Change(
        grown && !named.isEmpty()
            ? harmful.stream().filter(caller -> caller.isSelected(reported)).toList()
            : List.of(),
        outdated,
        Stream.concat(unseen.stream(), recorded.stream().map(this::keyOf)).toList());
  }

  /** A library's listener is one caller, since a run may not see all applications that start it. */
  private List<Caller> distinct(List<Caller> callers) {
    Map<List<Object>, Caller> byCode = new LinkedHashMap<>();
    for (Caller caller : callers) {
      byCode.merge(
          List.of(caller.pipeline().entry(), caller.pipeline().origin()),
          caller,
          (first, later) -> first.isSelected(reported) ? first : later);
    }
    return List.copyOf(byCode.values());
  }

  private void removePairs(
      List<CallerKey> before, List<Caller> now, BiPredicate<CallerKey, CallerKey> match) {
    Pairs.remove(before, now, (old, caller) -> match.test(old, keyOf(caller)));
  }

  /** A run on one application does not see the pipelines of the others. */
  private boolean isSeen(CallerKey caller, List<Caller> unnamed) {
    if (caller.isFileGone(result.root())) {
      // Outside the selection, it may live on under a name that this run does not see.
      return reported.test(caller.file())
          || unnamed.stream()
              .map(this::keyOf)
              .anyMatch(key -> !reported.test(key.file()) || key.symbol().equals(caller.symbol()));
    }
    return RunScope.isComplete(result)
        && result.sources().file(caller.file()).isPresent()
        && (reported.test(caller.file()) || entriesIn(caller.file()).findAny().isPresent());
  }

  private Stream<Site> entriesIn(String file) {
    return result.owners().callers().pipelines().stream()
        .map(Flow::entry)
        .filter(entry -> entry.file().equals(file))
        .distinct();
  }

  private CallerKey keyOf(Caller caller) {
    return keyAt(caller.pipeline().entry());
  }

  private CallerKey keyAt(Site entry) {
    return keys.computeIfAbsent(
        entry,
        any -> {
          CallerKey key = CallerKey.of(entry, result.sources());
          long namesakes =
              entriesIn(entry.file())
                  .filter(other -> CallerKey.of(other, result.sources()).equals(key))
                  .count();
          return namesakes > 1 ? new CallerKey(key.file(), key.symbol() + OVERLOADED) : key;
        });
  }
}
