package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.CoverageGap;
import java.util.stream.Stream;

/** Settings files that are the text of a ConfigMap's entry. They are not read. */
final class EmbeddedFiles {

  private EmbeddedFiles() {}

  /** Returns a gap for each that sets a transactional id, auto-commit or the isolation level. */
  static Stream<CoverageGap> gaps(ConfigFile manifest) {
    return manifest
        .entries()
        .filter(
            entry ->
                LibraryName.CONFIG_MAP_FILE.matches(entry.key())
                    && LibraryName.GUARANTEE_KEY.matches(entry.value()))
        .map(
            entry ->
                new CoverageGap(
                    entry.keySite(),
                    CoverageGap.Kind.UNKNOWN_SETTING,
                    "The Kafka settings in this embedded file were not checked.",
                    "Keep them in a file of their own, and generate the ConfigMap from it."));
  }
}
