package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.rule.Confidence;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Builds what the goals get from Maven. What a method does not take has its default. */
final class TestBuilds {
  private TestBuilds() {}

  static BuildModule module(String id, Path folder, BuildModule.Role role) {
    return new BuildModule(id, folder, role, BuildModule.Kind.REQUESTED, /* awaitsKotlin= */ false);
  }

  static Reactor reactor(List<BuildModule> modules) {
    return new Reactor(modules, List.of(), List.of());
  }

  static AnalysisOptions options(
      Optional<String> config,
      List<String> excludes,
      Optional<Boolean> includeTests,
      Optional<Confidence> minimumConfidence,
      Optional<KafkaVersion> kafkaVersion,
      Optional<Boolean> readLibraries,
      Optional<Boolean> strict,
      RuleSelection rules,
      Comparison comparison) {
    return new AnalysisOptions(
        config,
        excludes,
        includeTests,
        minimumConfidence,
        kafkaVersion,
        readLibraries,
        strict,
        rules,
        comparison,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }
}
