package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Severity;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/**
 * What the build says about the analysis of the application. It wins over the settings file, except
 * that excludes add up.
 *
 * @param config the settings file as the user writes it; empty for the one in the root
 * @param excludes what not to read
 * @param includeTests whether test sources are analysed
 * @param minimumConfidence findings of less confidence are not reported
 * @param kafkaVersion the version of the Kafka clients
 * @param readLibraries whether the jars of dependencies are fetched and read
 * @param strict whether weaker evidence gives warnings too
 * @param rules the rules to run
 * @param comparison what makes a finding known
 * @param minimumSeverity findings of less severity are not looked for
 * @param configuration the production settings as the user writes them
 * @param failOnUnchecked whether what a main check could not decide is an error
 * @param failOnStaleBaseline whether a baseline that needs pruning fails the build
 */
record AnalysisOptions(
    Optional<String> config,
    List<String> excludes,
    Optional<Boolean> includeTests,
    Optional<Confidence> minimumConfidence,
    Optional<KafkaVersion> kafkaVersion,
    Optional<Boolean> readLibraries,
    Optional<Boolean> strict,
    RuleSelection rules,
    Comparison comparison,
    Optional<Severity> minimumSeverity,
    List<String> configuration,
    Optional<Boolean> failOnUnchecked,
    Optional<Boolean> failOnStaleBaseline)
    implements Serializable {

  /** Copies the lists. */
  AnalysisOptions {
    excludes = List.copyOf(excludes);
    configuration = List.copyOf(configuration);
  }

  /** Returns these options with those that only {@code start} and {@code check} have. */
  AnalysisOptions forGate(Optional<Severity> severity, Optional<Boolean> failOnStale) {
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
        severity,
        configuration,
        failOnUnchecked,
        failOnStale);
  }

  /** Returns {@code settings} with these options put over them. */
  LintSettings over(LintSettings settings) {
    LintSettings all = settings.withExcludes(excludes);
    if (includeTests.isPresent()) {
      all = all.withIncludeTests(includeTests.get());
    }
    if (minimumConfidence.isPresent()) {
      all = all.withMinimumConfidence(minimumConfidence.get());
    }
    if (minimumSeverity.isPresent()) {
      all = all.withMinimumSeverity(minimumSeverity.get());
    }
    if (readLibraries.isPresent()) {
      all = all.withLibraries(all.libraries().withRead(readLibraries.get()));
    }
    if (strict.isPresent()) {
      all = all.withStrict(strict.get());
    }
    all = all.withGate(gate -> failOnUnchecked.map(gate::withFailOnUnchecked).orElse(gate));
    all = all.withGate(gate -> failOnStaleBaseline.map(gate::withFailOnStaleBaseline).orElse(gate));
    return kafkaVersion.isPresent() ? all.withKafkaVersion(kafkaVersion.get()) : all;
  }

  /** Returns the options as their parameters, for people: {@code excludes [a, b], …}. */
  @Override
  public String toString() {
    return ("config %s, excludes %s, includeTests %s, minimumConfidence %s, kafkaVersion %s,"
            + " readLibraries %s, strict %s, select %s, ignore %s, noBaseline %s, changedSince %s,"
            + " minimumSeverity %s, configuration %s, failOnUnchecked %s, failOnStaleBaseline %s")
        .formatted(
            config.orElse("unset"),
            excludes,
            includeTests.map(Object::toString).orElse("unset"),
            minimumConfidence.map(Confidence::word).orElse("unset"),
            kafkaVersion.map(KafkaVersion::toString).orElse("unset"),
            readLibraries.map(Object::toString).orElse("unset"),
            strict.map(Object::toString).orElse("unset"),
            rules.select(),
            rules.ignore(),
            !comparison.baseline(),
            comparison.changedSince().orElse("unset"),
            minimumSeverity.map(Severity::word).orElse("unset"),
            configuration,
            failOnUnchecked.map(Object::toString).orElse("unset"),
            failOnStaleBaseline.map(Object::toString).orElse("unset"));
  }
}
