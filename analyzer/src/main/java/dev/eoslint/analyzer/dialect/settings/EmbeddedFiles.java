package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.model.CoverageGap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Settings files that are the text of a ConfigMap's entry. They are not read. */
final class EmbeddedFiles {

  private static final Pattern NAME = Pattern.compile("data\\..+\\.(?:properties|ya?ml)");
  private static final Pattern GUARANTEE_KEY =
      Pattern.compile("transaction(?:al)?[.-]id|enable[.-]auto[.-]commit|isolation[.-]level");

  private EmbeddedFiles() {}

  /** Returns a gap for each that sets a transactional id, auto-commit or the isolation level. */
  static Stream<CoverageGap> gaps(ConfigFile manifest) {
    return manifest.documents().stream()
        .flatMap(document -> document.entries().stream())
        .filter(
            entry ->
                NAME.matcher(entry.key()).matches() && GUARANTEE_KEY.matcher(entry.value()).find())
        .map(
            entry ->
                new CoverageGap(
                    entry.keySite(),
                    CoverageGap.Kind.UNKNOWN_SETTING,
                    "The Kafka settings in this embedded file were not checked.",
                    "Keep them in a file of their own, and generate the ConfigMap from it."));
  }
}
