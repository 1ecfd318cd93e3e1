package dev.eoslint.gradle;

import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;

/**
 * The block {@code eoslint { }}. Its properties are named as the parameters of the Maven goals are,
 * and override the settings file where they are set.
 */
public interface EoslintExtension {
  /** The settings file, instead of the one in the root. */
  RegularFileProperty getConfig();

  /**
   * The settings that applications get in production, each as {@code [ENV:][FOLDER=]FILE[#KEY]}.
   */
  ListProperty<String> getConfiguration();

  /** Patterns of what not to read, in addition to those of the settings file. */
  ListProperty<String> getExcludes();

  /** Runs only these rules or groups. */
  ListProperty<String> getSelect();

  /** Does not run these rules or groups. */
  ListProperty<String> getIgnore();

  /** Whether test sources are analyzed. */
  Property<Boolean> getIncludeTests();

  /** The version of the Kafka clients, instead of the one that Gradle resolves. */
  Property<String> getKafkaVersion();

  /** {@code high}, {@code medium} or {@code low}: findings of lower confidence are hidden. */
  Property<String> getMinimumConfidence();

  /** {@code info}, {@code warning} or {@code error}: lower findings are not looked for. */
  Property<String> getMinimumSeverity();

  /** Whether the findings that are infos only for their weaker evidence are warnings. */
  Property<Boolean> getStrict();

  /** Whether the jars of the runtime class path are read; by default they are. */
  Property<Boolean> getReadLibraries();

  /** Skips {@code eoslintCheck} and {@code eoslintMap}. */
  Property<Boolean> getSkip();

  /** Also reports or fixes the findings that the baseline accepts. */
  Property<Boolean> getNoBaseline();

  /** A Git revision: reports only what was introduced since its merge base. */
  Property<String> getChangedSince();

  /**
   * {@code error}, {@code warning}, {@code info} or {@code never}: the lowest severity that fails
   * the build.
   */
  Property<String> getFailOn();

  /** Whether the build fails if a whole file or Kafka client was not checked. */
  Property<Boolean> getFailOnGaps();

  /** Whether a baseline that needs pruning fails the build. */
  Property<Boolean> getFailOnStaleBaseline();

  /** Whether each place of a main check that was not checked is an error. */
  Property<Boolean> getFailOnUnchecked();

  /** Whether a file that could not be analyzed fails the build. */
  Property<Boolean> getFailOnIncomplete();

  /** Whether the log also lists the infos, and all else that fails no build. */
  Property<Boolean> getShowInfos();

  /** More reports, each {@code NAME} or {@code NAME=FILE}. */
  ListProperty<String> getFormats();

  /** The SARIF report; by default {@code build/reports/eoslint/eoslint.sarif}. */
  RegularFileProperty getSarifFile();

  /** The JSON report; by default there is none. */
  RegularFileProperty getJsonFile();

  /** Makes {@code eoslintFix} print its changes as a unified diff, and write nothing. */
  Property<Boolean> getDiff();

  /** Makes {@code eoslintFix} also apply the unsafe fixes. */
  Property<Boolean> getUnsafe();

  /** Makes {@code eoslintBaseline} remove stale entries and update the others, but add none. */
  Property<Boolean> getPrune();

  /** The maps to write, each {@code NAME} or {@code NAME=FILE}. */
  ListProperty<String> getMapFormats();

  /** Makes {@code eoslintMap} fail if the Markdown map is stale, instead of writing it. */
  Property<Boolean> getCheckMap();

  /** More options for the JVM of the analysis, such as {@code -Xmx2g}. */
  ListProperty<String> getJvmArgs();
}
