package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the variable {@code SPRING_APPLICATION_JSON}, a JSON object of properties.
 *
 * <p>Source: {@code SpringApplicationJsonEnvironmentPostProcessor} of Spring Boot.
 */
final class ApplicationJson {
  static final String PROPERTY = "spring.application.json";

  /**
   * Private-use characters stand for the parts that the platform fills in, such as the pod name.
   */
  private static final char FIRST_MARK = '\uE100';

  private final List<Value> marked = new ArrayList<>();
  private final Site[] origins;

  private ApplicationJson(Value json) {
    this.origins = json.origins().toArray(Site[]::new);
  }

  /** Returns its properties by their dotted names, or nothing if its text is not known. */
  static Optional<Map<String, Value>> propertiesOf(Value json) {
    if (!(json instanceof Value.External set)) {
      return new ApplicationJson(json).read(json);
    }
    // Each property is as uncertain as the variable.
    return set.defaultValue()
        .or(() -> set.example().map(text -> new Value.Known(text, set.origins())))
        .flatMap(ApplicationJson::propertiesOf)
        .map(properties -> {
          properties.replaceAll((name, value) ->
              new Value.External(
                  set.name(),
                  set.defaultValue().map(any -> value),
                  set.origins(),
                  set.example().flatMap(any -> value.text())));
          return properties;
        });
  }

  private Optional<Map<String, Value>> read(Value json) {
    StringBuilder text = new StringBuilder();
    for (Value part : json instanceof Value.Composite whole ? whole.parts() : List.of(json)) {
      text.append(part.text().orElseGet(() -> markFor(part)));
    }
    ConfigFile file = ConfigReaders.json().read(new SourceText(PROPERTY, text.toString()));
    if (!file.complete() || !text.toString().matches("(?s)\\s*+\\{\\s*+[\"}].*")) {
      return Optional.empty();
    }
    Map<String, Value> properties = new LinkedHashMap<>();
    file.entries()
        .filter(entry -> entry.style() != ValueStyle.NULL)
        .forEach(entry -> properties.put(entry.key(), valueOf(entry.value())));
    return Optional.of(properties);
  }

  private String markFor(Value part) {
    marked.add(part);
    return String.valueOf((char) (FIRST_MARK + marked.size() - 1));
  }

  private Value valueOf(String text) {
    List<Value> parts = new ArrayList<>();
    int start = 0;
    for (int index = 0; index < text.length(); index++) {
      int mark = text.charAt(index) - FIRST_MARK;
      if (mark >= 0 && mark < marked.size()) {
        parts.add(Value.known(text.substring(start, index), origins));
        parts.add(marked.get(mark));
        start = index + 1;
      }
    }
    parts.add(Value.known(text.substring(start), origins));
    return Value.concatenation(parts);
  }
}
