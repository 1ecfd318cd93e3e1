package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the typed fields of {@code KafkaProperties} to the strings that Kafka gets. A value that
 * Boot cannot convert stays as it is.
 *
 * <p>Source: {@code ApplicationConversionService} of Spring Boot.
 */
@TextParser
final class BootValues {

  private static final Pattern DURATION = Pattern.compile("(\\d{1,9})(ms|s|m|h|d|)");
  private static final Map<String, Long> MILLISECONDS =
      Map.of("", 1L, "ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

  private BootValues() {}

  /**
   * Converts the value of the field for the Kafka key {@code key}, or its placeholder's default.
   */
  static Value convert(String key, Value value) {
    if (value instanceof Value.External external) {
      return new Value.External(
          external.name(),
          external.defaultValue().map(fallback -> convert(key, fallback)),
          external.origins(),
          external.example());
    }
    if (value instanceof Value.OneOf choice) {
      return Value.oneOf(choice.alternatives().stream().map(each -> convert(key, each)).toList());
    }
    if (!(value instanceof Value.Known known)) {
      return value;
    }
    String text = known.literal().strip().toLowerCase(Locale.ROOT);
    if (key.endsWith(".ms")) {
      return duration(text, known.origins());
    }
    String converted =
        switch (key) {
          case "isolation.level" ->
              text.replaceFirst("^read[^a-z0-9]*((un)?committed)$", "read_$1");
          case "enable.auto.commit" ->
              text.replaceFirst("^(on|yes|1)$", "true").replaceFirst("^(off|no|0)$", "false");
          default -> known.literal();
        };
    return new Value.Known(converted, known.origins());
  }

  private static Value duration(String text, List<Site> origins) {
    Matcher simple = DURATION.matcher(text);
    return simple.matches()
        ? new Value.Known(
            Long.toString(
                Long.parseLong(simple.group(1))
                    * Objects.requireNonNull(MILLISECONDS.get(simple.group(2)))),
            origins)
        : new Value.Unknown(origins);
  }
}
