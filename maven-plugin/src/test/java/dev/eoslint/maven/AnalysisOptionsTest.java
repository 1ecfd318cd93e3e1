package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AnalysisOptionsTest {

  private static final LintSettings FILE =
      LintSettings.defaults()
          .withExcludes(List.of("legacy/**"))
          .withIncludeTests(true)
          .withStrict(true)
          .withLibraries(LibrarySettings.DEFAULT.withRead(false))
          .withMinimumConfidence(Confidence.LOW)
          .withKafkaVersion(KafkaVersion.of(3, 9));

  @Test
  void sayingNothingKeepsTheSettingsOfTheFile() {
    assertThat(
            TestBuilds.options(
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    RuleSelection.NONE,
                    Comparison.BASELINE)
                .over(FILE))
        .isEqualTo(FILE);
  }

  @Test
  void buildWinsOverTheFileAndExcludesAddUp() {
    LintSettings settings =
        TestBuilds.options(
                Optional.empty(),
                List.of("demo/**"),
                Optional.of(false),
                Optional.of(Confidence.HIGH),
                Optional.of(KafkaVersion.of(4, 0)),
                Optional.of(true),
                Optional.of(false),
                RuleSelection.NONE,
                Comparison.BASELINE)
            .forGate(Optional.of(Severity.WARNING), Optional.empty())
            .over(FILE);

    assertThat(settings.minimumSeverity()).isEqualTo(Severity.WARNING);
    assertThat(settings.excludes()).containsExactly("legacy/**", "demo/**");
    assertThat(settings.strict()).isFalse();
    assertThat(settings.includeTests()).isFalse();
    assertThat(settings.libraries().read()).isTrue();
    assertThat(settings.minimumConfidence()).isEqualTo(Confidence.HIGH);
    assertThat(settings.kafkaVersion()).contains(KafkaVersion.of(4, 0));
  }

  @Test
  void optionsToFailWinOverTheSettingsFile() {
    for (boolean on : List.of(true, false)) {
      AnalysisOptions options =
          new AnalysisOptions(
                  Optional.empty(),
                  List.of(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  RuleSelection.NONE,
                  Comparison.BASELINE,
                  Optional.empty(),
                  List.of(),
                  Optional.of(on),
                  Optional.empty())
              .forGate(Optional.empty(), Optional.of(on));
      LintSettings inFile =
          LintSettings.defaults()
              .withGate(gate -> gate.withFailOnStaleBaseline(!on).withFailOnUnchecked(!on));
      assertThat(options.over(inFile).gate())
          .isEqualTo(Gate.DEFAULT.withFailOnStaleBaseline(on).withFailOnUnchecked(on));
    }
  }
}
