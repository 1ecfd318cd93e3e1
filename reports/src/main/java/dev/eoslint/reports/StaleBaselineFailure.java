package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The last lines of a build that fails on {@code failOnStaleBaseline}; empty if it does not. */
public final class StaleBaselineFailure {

  static final String HEADING = "The baseline needs pruning, and 'failOnStaleBaseline' is set.";

  private StaleBaselineFailure() {}

  /** Returns a failure that advises Maven's goal. */
  public static Optional<String> inMaven(LintResult result) {
    return of(result, Commands.MAVEN);
  }

  /** Returns a failure that advises Gradle's task. */
  public static Optional<String> inGradle(LintResult result) {
    return of(result, Commands.GRADLE);
  }

  private static Optional<String> of(LintResult result, Commands commands) {
    StaleEntries stale = new StaleEntries(result.known().failingEntries());
    if (stale.all().isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>(List.of(HEADING));
    stale.shown().forEach(entry -> lines.add("  " + Printable.oneLine(entry.message())));
    stale.countOfOmitted().ifPresent(count -> lines.add("  " + count));
    lines.add(advice(commands));
    return Optional.of(String.join("\n", lines));
  }

  static String advice(Commands commands) {
    return "Run '%s' with the settings of this check, and commit the file."
        .formatted(commands.prune());
  }
}
