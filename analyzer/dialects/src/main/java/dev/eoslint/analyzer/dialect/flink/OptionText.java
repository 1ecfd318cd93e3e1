package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the options of Flink from the text of any file that may configure a job. */
@TextParser
final class OptionText {
  /** Source: {@code TimeUtils.parseDuration}, where a bare number counts milliseconds. */
  private static final Pattern DURATION = Pattern.compile("(\\d{1,10})\\s*(\\p{Alpha}*)");

  private static final Map<String, Long> UNITS =
      Map.of(
          "|ms|millis?|milliseconds?", 1L,
          "s|secs?|seconds?", 1_000L,
          "m|min|minutes?", 60_000L,
          "h|hours?", 3_600_000L,
          "d|days?", 86_400_000L);

  private OptionText() {}

  static Optional<Long> milliseconds(String text) {
    Matcher duration = DURATION.matcher(text.strip().toLowerCase(Locale.ROOT));
    return duration.matches()
        ? UNITS.entrySet().stream()
            .filter(unit -> duration.group(2).matches(unit.getKey()))
            .map(unit -> unit.getValue() * Long.parseLong(duration.group(1)))
            .findFirst()
        : Optional.empty();
  }

  /** Finds the key in any syntax: as an entry, inside a variable, or as an argument. */
  static List<Setting> written(String key, SourceText text) {
    return Pattern.compile(
            "(?m)^\\h*+(?:#|--\\s).*+|(?<found>%s[\"']?\\h*+[:=]?\\h*+[\"']?(?<value>\\w++(?: (?:ms|s|sec|min|m|h|\\w++s)\\b)?)?)"
                .formatted(Pattern.quote(key) + "(?![\\w-])"))
        .matcher(text.content())
        .results()
        .filter(match -> match.group(1) != null)
        .map(match -> {
          Site site = text.site(match.start(), match.end());
          Value value =
              match.group(2) == null ? Value.unknown(site) : Value.known(match.group(2), site);
          return new Setting(key, value, site, key, false);
        })
        .toList();
  }
}
