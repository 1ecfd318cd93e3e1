package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.map;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The values of a chart and of its environments. */
final class ChartValues {
  final Map<String, Object> defaults = new LinkedHashMap<>();
  private final Map<String, Map<String, Object>> overrides = new TreeMap<>();
  private final Plan plan;
  private final Choices choices;

  ChartValues(Plan plan, Choices choices) {
    this.plan = plan;
    this.choices = choices;
  }

  Map<String, Object> of(String environment) {
    return overrides.computeIfAbsent(environment, _ -> map("replicaCount", 3));
  }

  /** Gives each file its own part of a map, which Helm merges. */
  void putMap(String key, Function<Layer, Map<String, ?>> part) {
    defaults.put(key, part.apply(plan.base));
    plan.environments.forEach((name, layer) -> of(name).putAll(map(key, part.apply(layer))));
  }

  /** Helm replaces a list, so a file that adds to one must repeat the defaults. Some forget to. */
  void putList(String key, Function<Layer, List<?>> part) {
    defaults.put(key, part.apply(plan.base));
    plan.environments.forEach((name, layer) -> {
      if (!part.apply(layer).isEmpty()) {
        of(name)
            .put(
                key,
                part.apply(choices.has("list-not-repeated", 20) ? layer : layer.over(plan.base)));
      }
    });
  }

  /**
   * Gives each entry a value of its own below {@code section}, and returns their template.
   *
   * @param line the template of one entry, with the words KEY and VALUE
   */
  String named(String section, Function<Layer, Map<String, String>> part, String line) {
    putMap(section, layer -> renamed(part.apply(layer)));
    StringBuilder template = new StringBuilder();
    part.apply(plan.union())
        .forEach((key, sample) -> {
          String path = ".Values." + section + "." + camelCase(key);
          Optional<String> fallback = fallback(sample);
          String value = path + fallback.map(text -> " | default " + text).orElse("");
          String entry = line.replace("VALUE", value).replace("KEY", key) + "\n";
          boolean always = fallback.isPresent() || part.apply(plan.base).containsKey(key);
          template.append(always ? entry : "{{- if " + path + " }}\n" + entry + "{{- end }}\n");
        });
    return template.toString();
  }

  private Optional<String> fallback(String sample) {
    boolean isolation = sample.startsWith("read_");
    if ((isolation || Documents.scalar(sample) instanceof Boolean) && choices.has("default", 45)) {
      return Optional.of(
          isolation ? "\"read_committed\"" : choices.oneOf("false", "\"false\"", "true"));
    }
    return Optional.empty();
  }

  private static Map<String, Object> renamed(Map<String, String> entries) {
    Map<String, Object> values = new LinkedHashMap<>();
    entries.forEach((key, value) -> values.put(camelCase(key), Documents.scalar(value)));
    return values;
  }

  private static String camelCase(String key) {
    String words = key.toLowerCase(Locale.ROOT).replaceFirst("^spring.(kafka.)?", "");
    return Pattern.compile("[-_.](.)")
        .matcher(words)
        .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
  }
}
