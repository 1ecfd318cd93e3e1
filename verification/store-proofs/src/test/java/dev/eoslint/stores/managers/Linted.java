package dev.eoslint.stores.managers;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What eoslint says of one listener in one setup.
 *
 * @param warnings those on transaction managers
 * @param otherRules the other rules that warn
 */
record Linted(Setup setup, Use use, List<Finding> warnings, List<String> otherRules) {

  private static final String RULE = "transaction-manager-mismatch";
  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  static Linted of(Setup setup, Use use, Path folder) throws IOException {
    Path root = Files.createTempDirectory(folder, "linted");
    Sources sources = new Sources(setup.boot(), setup.starter(), root);
    sources.writeApplication(setup.prefix());
    sources.writeListener(use);
    sources.writeConfigurations(setup, "Managers");
    LintResult result =
        LINTER.lint(
            new LintRequest(
                root,
                List.of(root),
                LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false))));
    List<Finding> failing =
        result.unfolded().stream().filter(each -> each.severity() != Severity.INFO).toList();
    return new Linted(
        setup,
        use,
        failing.stream().filter(each -> each.rule().equals(RULE)).toList(),
        failing.stream().map(Finding::rule).filter(rule -> !rule.equals(RULE)).toList());
  }

  Outcome outcomeIn(Map<Setup, Map<Use, Outcome>> observed) {
    return observed.get(setup).get(use);
  }

  List<String> snippets() {
    return warnings.stream()
        .flatMap(each -> each.fixDetails().snippet().stream())
        .map(FixDetails.Snippet::text)
        .distinct()
        .toList();
  }

  /** Returns how the warnings or their reasons differ from what Spring Boot did, if they do. */
  Optional<String> objectionTo(Outcome outcome) {
    Optional<String> reason = reasonFor(outcome);
    List<String> given = warnings.stream().map(Finding::why).toList();
    boolean agrees =
        reason
            .map(words -> given.stream().anyMatch(why -> why.contains(words)))
            .orElse(warnings.isEmpty());
    return agrees
        ? Optional.empty()
        : Optional.of("%s: %s, but %s".formatted(this, outcome, given));
  }

  /** Returns words of the reason that a warning must give; empty if there must be none. */
  private Optional<String> reasonFor(Outcome outcome) {
    boolean hasNoManager =
        !setup.starter().isRelational() && !setup.prefix() && setup.declared().equals("none");
    if (outcome == Outcome.KAFKA && needsDatabase()) {
      return Optional.of(
          setup.starter() == Starter.JPA ? "TransactionRequiredException" : "commits on its own");
    }
    // eoslint cannot rule out that a transitive dependency brings Boot's manager for a database.
    if (hasNoManager || !outcome.isFailure()) {
      return Optional.empty();
    } else if (use.isInjection() || outcome == Outcome.NO_START) {
      return Optional.of("does not start");
    }
    return Optional.of(outcome == Outcome.MISSING ? "NoSuchBean" : "NoUniqueBean");
  }

  /** Code that names Kafka's manager, or prefers it to the database's, has chosen it. */
  private boolean needsDatabase() {
    boolean hasOwn = setup.declared().contains("db:") || setup.declared().contains("jdbc:");
    return use == Use.REPOSITORY
        || (setup.starter().isRelational() && !hasOwn && !use.namesAnother());
  }

  @Override
  public String toString() {
    return setup + " " + use;
  }
}
