package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the settings of the main checks in shell code that is not followed, such as {@code RUN echo
 * "enable.auto.commit=true" >> app.properties}.
 */
public final class UnreadSettings {
  private static final Pattern SETTING =
      Pattern.compile(
          "(?i)enable[._-]?+auto[._-]?+commit|isolation[._-]?+level|transaction(?:al)?+[._-]?+id");

  private UnreadSettings() {}

  /** Returns a gap at {@code site} if the code names such a setting. */
  public static Optional<CoverageGap> in(String code, Site site) {
    return SETTING
        .matcher(code)
        .results()
        .findFirst()
        .map(MatchResult::group)
        .map(setting ->
            new CoverageGap(
                site,
                CoverageGap.Kind.UNKNOWN_SETTING,
                "The image may set '%s' here, in shell code that is not followed."
                    .formatted(setting),
                "Set it with ENV or in the application's own files, so that it is checked."));
  }
}
