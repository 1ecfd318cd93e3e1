package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds eoslint to what {@link SecondRunTest} observes. */
final class AgreementTest {

  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.eoslint.stores.Idiom#selected")
  void theBuildFailsIfAndOnlyIfTheRetryDoesHarm(Idiom idiom, @TempDir Path folder)
      throws IOException {
    idiom.write(folder);

    LintResult result =
        LINTER.lint(
            new LintRequest(
                folder,
                List.of(folder),
                LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false))));

    assertThat(result.incomplete()).as("%s: %s", idiom, result.notices()).isFalse();
    List<String> warnings =
        result.unfolded().stream()
            .filter(finding -> finding.severity() != Severity.INFO)
            .map(finding -> finding.rule() + ": " + finding.message())
            .toList();
    boolean failOnUnchecked = !idiom.text("failOnUnchecked").isEmpty();
    if (idiom.retry() == Retry.HARMLESS) {
      assertThat(warnings).as("the warnings on the harmless %s", idiom).isEmpty();
      if (failOnUnchecked
          || (!idiom.text("pasted").isEmpty() && idiom.text("unchecked").isEmpty())) {
        assertThat(result.coverage().mainChecks().unchecked())
            .as("what is not checked in %s", idiom)
            .isEmpty();
      }
      return;
    }
    assertThat(idiom.text("advised")).as("the advice for the harmful %s", idiom).isEmpty();
    if (failOnUnchecked && warnings.isEmpty()) {
      assertThat(result.coverage().mainChecks().unchecked())
          .as("what is not checked in the harmful %s", idiom)
          .isNotEmpty();
    } else if (idiom.text("unchecked").isEmpty()) {
      assertThat(warnings).as("the warnings on the harmful %s", idiom).isNotEmpty();
    } else {
      assertThat(result.unfolded())
          .as("the infos on the harmful %s", idiom)
          .anyMatch(finding -> finding.rule().equals("external-effect-in-transaction"));
    }
    assertThat(result.guarantees().map().pipelines())
        .extracting(pipeline -> pipeline.verdict().guarantee().name())
        .as("the verdict on the harmful %s", idiom)
        .isNotEmpty()
        .doesNotContain("EXACTLY_ONCE", "EFFECTIVELY_ONCE");
  }
}
