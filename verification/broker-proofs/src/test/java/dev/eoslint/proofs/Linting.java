package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import dev.eoslint.rules.BuiltInRules;
import java.nio.file.Path;
import java.util.List;

/** The analyzer, for the tests that start no broker. */
final class Linting {

  static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  private Linting() {}

  /** Lints a whole project, and fails if a part of it is not analyzed. */
  static LintResult lint(Path project, LintSettings settings) {
    LintResult result = LINTER.lint(new LintRequest(project, List.of(project), settings));
    assertThat(result.incomplete()).as("%s", result.notices()).isFalse();
    return result;
  }

  /** Confirms that the only pipeline has this verdict, and that eoslint means the same by it. */
  static void confirmVerdict(LintResult result, ProvenVerdict expected) {
    assertThat(result.guarantees().map().pipelines()).hasSize(1);
    Verdict verdict = result.guarantees().map().pipelines().get(0).verdict();
    Guarantee guarantee = verdict.guarantee();
    assertThat(guarantee.name()).as("%s", verdict.grounds()).isEqualTo(expected.name());
    assertThat(guarantee.rulesOut(Harm.LOSS)).isEqualTo(!expected.loses());
    assertThat(guarantee.rulesOut(Harm.DUPLICATE)).isEqualTo(!expected.duplicates());
  }
}
