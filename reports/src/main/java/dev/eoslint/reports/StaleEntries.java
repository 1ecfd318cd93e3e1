package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Optional;

/** The notes on stale baseline entries, of which a log shows a few so that they bury no finding. */
record StaleEntries(List<Notice> all) {

  private static final int SHOWN = 5;

  StaleEntries(LintResult result) {
    this(result.known().entriesToPrune());
  }

  /** Returns a sentence on why such entries fail a run. */
  static String headingFor(Gate gate) {
    return gate.failOnStaleBaseline().isPresent()
        ? "The baseline needs pruning, and 'failOnStaleBaseline' is set."
        : "The baseline still accepts a mistake that is fixed, so it could come back unnoticed.";
  }

  static String advice(Commands commands) {
    return "Run '%s' with the settings of this check, and commit the file."
        .formatted(commands.prune());
  }

  List<Notice> shown() {
    return all.subList(0, Math.min(all.size(), SHOWN));
  }

  List<Notice> omitted() {
    return all.subList(shown().size(), all.size());
  }

  /** Returns a sentence; empty if all are shown. */
  Optional<String> countOfOmitted() {
    int count = omitted().size();
    return count == 0
        ? Optional.empty()
        : Optional.of("Not shown: %s more stale baseline %s.".formatted(count, noun(count)));
  }

  static String counted(long count) {
    return count + " " + noun(count);
  }

  private static String noun(long count) {
    return count == 1 ? "entry" : "entries";
  }
}
