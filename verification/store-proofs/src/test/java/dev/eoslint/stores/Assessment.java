package dev.eoslint.stores;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * What eoslint says of a generated listener, in a project of its own.
 *
 * @param warnings the findings that fail the default gate
 * @param unchecked what fails only with {@code failOnUnchecked}
 */
record Assessment(List<String> warnings, List<String> unchecked, Guarantee guarantee) {

  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  static Assessment of(Combination choices, Path folder) throws IOException {
    Project project = new Project(choices.parts(), choices.boot(), folder);
    project.write(new Listener(choices, 0).classes(project));
    LintResult result =
        LINTER.lint(
            new LintRequest(
                folder,
                List.of(folder),
                LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false))));
    return new Assessment(
        result.unfolded().stream()
            .filter(finding -> finding.severity() != Severity.INFO)
            .map(finding -> finding.rule() + ": " + finding.message())
            .toList(),
        result.coverage().mainChecks().unchecked().stream().map(item -> item.reason()).toList(),
        result.guarantees().map().pipelines().get(0).verdict().guarantee());
  }

  boolean passes() {
    return warnings.isEmpty() && unchecked.isEmpty();
  }

  /** Returns whether the verdict promises that this harm cannot happen. */
  boolean rulesOut(Harm harm) {
    return switch (guarantee) {
      case EXACTLY_ONCE, EFFECTIVELY_ONCE -> harm != Harm.NONE;
      case AT_LEAST_ONCE -> harm == Harm.OTHER_OUTPUT || harm == Harm.NEVER_WORKS;
      case AT_MOST_ONCE -> harm == Harm.OTHER_STATE;
      case NONE, UNKNOWN -> false;
    };
  }
}
