package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a run looked at.
 *
 * @param javaFiles Java files in the scope of the run
 * @param configurationFiles configuration and deployment files in the scope of the run
 * @param analyzedFiles files of both kinds that were parsed because they can matter
 * @param usesKafka whether anything in the tree uses Kafka
 * @param home the path of {@link LintRequest#home} from the root; empty for the root
 * @param kafkaVersions the version of the Kafka clients that the build files or the settings give
 *     each module that has any, by its folder; {@code unknown} with the assumed one where they give
 *     none
 * @param gate what fails the run
 * @param minimumSeverity findings of a lower severity were not looked for
 */
@Api
public record LintSummary(
    int javaFiles,
    int configurationFiles,
    int analyzedFiles,
    boolean usesKafka,
    String home,
    Map<String, String> kafkaVersions,
    Gate gate,
    @Api Severity minimumSeverity) {

  /** Copies the versions. */
  public LintSummary {
    kafkaVersions = Collections.unmodifiableMap(new TreeMap<>(kafkaVersions));
  }

  /** Returns the path of a file as fingerprints and the committed map have it. */
  public String fromHome(String file) {
    return Folders.inside(home, file);
  }

  LintSummary withGate(Gate other) {
    return new LintSummary(
        javaFiles,
        configurationFiles,
        analyzedFiles,
        usesKafka,
        home,
        kafkaVersions,
        other,
        minimumSeverity);
  }
}
