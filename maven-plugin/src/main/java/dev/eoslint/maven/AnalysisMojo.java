package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.rule.Confidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** The parameters that decide what is found, which all analyzing goals share. */
public abstract class AnalysisMojo extends AbstractMojo {

  private static final List<String> CONFIDENCES =
      List.of(Confidence.HIGH.word(), Confidence.MEDIUM.word(), Confidence.LOW.word());

  /**
   * The lowest confidence that is reported: <code>high</code>, <code>medium</code> or <code>low
   * </code>; what the settings file says, else <code>medium</code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.minimumConfidence")
  private @Nullable String minimumConfidence;

  /**
   * Whether the findings that are infos only for their weaker evidence are warnings; what the
   * settings file says, else <code>false</code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.strict")
  private @Nullable Boolean strict;

  /**
   * Whether each place of a main check that was not checked is an error. Defaults to the settings
   * file. Without it, such a place is a warning, unless the code visibly applies the cure.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.failOnUnchecked")
  private @Nullable Boolean failOnUnchecked;

  /**
   * Whether test sources are analyzed; what the settings file says, else <code>false</code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.includeTests")
  private @Nullable Boolean includeTests;

  /**
   * What not to read, in addition to what the settings file says: patterns relative to the root of
   * the project, such as <code>**&#47;legacy/**</code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.excludes")
  private List<String> excludes = new ArrayList<>();

  /**
   * The settings file, relative to the folder where Maven starts or to the root of the project;
   * <code>.eoslint.yml</code> or <code>eoslint.yml</code> in the root when it is not set.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.config")
  private @Nullable String config;

  /**
   * The settings that applications get in production, each as <code>[ENV:][FOLDER=]FILE[#KEY]
   * </code>, over those that the settings file names. A file may lie outside the project.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.configuration")
  private List<String> configuration = new ArrayList<>();

  /**
   * The version of the Kafka clients that the application runs with, such as <code>3.9</code>; what
   * the settings file says, else the one in the build, else the newest that eoslint knows.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.kafkaVersion")
  private @Nullable String kafkaVersion;

  /**
   * Whether the jars of the dependencies are resolved, and those read that configure Kafka or get
   * records; what the settings file says, else <code>true</code>. With <code>false</code>, no jar
   * is downloaded.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.readLibraries")
  private @Nullable Boolean readLibraries;

  /**
   * Runs only these rules.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.select")
  private List<String> select = new ArrayList<>();

  /**
   * Does not run these rules.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.ignore")
  private List<String> ignore = new ArrayList<>();

  final AnalysisOptions options(Comparison comparison) throws MojoExecutionException {
    return new AnalysisOptions(
        Optional.ofNullable(config),
        excludes,
        Optional.ofNullable(includeTests),
        ParameterWord.read("minimumConfidence", minimumConfidence, CONFIDENCES, Confidence::of),
        version(),
        Optional.ofNullable(readLibraries),
        Optional.ofNullable(strict),
        new RuleSelection(select, ignore),
        comparison,
        Optional.empty(),
        configuration,
        Optional.ofNullable(failOnUnchecked),
        Optional.empty());
  }

  private Optional<KafkaVersion> version() throws MojoExecutionException {
    if (kafkaVersion == null) {
      return Optional.empty();
    }
    Optional<KafkaVersion> version = KafkaVersion.parse(kafkaVersion);
    if (version.isEmpty()) {
      throw new MojoExecutionException(
          ("'%s', the value of the parameter 'kafkaVersion' (property 'eoslint.kafkaVersion'), is"
                  + " not a version of Apache Kafka such as '3.9' or '4.0.1'.")
              .formatted(kafkaVersion));
    }
    return version;
  }
}
