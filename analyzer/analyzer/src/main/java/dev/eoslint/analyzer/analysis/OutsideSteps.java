package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says how the user gets a value checked that stands in a file which no client is seen to get. */
final class OutsideSteps {
  private final SourceFile file;

  /** The entries that can be named, by the lines of their values. A manifest has none. */
  private final Map<Integer, List<ConfigEntry>> byLine;

  OutsideSteps(SourceFile file, ConfigurationFiles files) {
    this.file = file;
    this.byLine =
        files
            .read(file)
            .filter(ConfigFile::complete)
            .filter(content -> content.entries().noneMatch(entry -> entry.key().equals("kind")))
            .stream()
            .flatMap(ConfigFile::entries)
            .collect(Collectors.groupingBy(entry -> entry.valueSite().startLine()));
  }

  /** Returns a sentence. Only a file in a language that is read can be named itself. */
  String of(OutsideValue value) {
    return partWith(value)
            .map(part ->
                "If production uses it, name '%s%s' under 'configuration' in .eoslint.yml."
                    .formatted(file.path(), part.isEmpty() ? "" : "#" + part))
            .orElse(
                "If production uses it, set the same value in a .env or properties file, and name that under 'configuration' in .eoslint.yml.")
        + " Otherwise list this file under 'exclude'.";
  }

  /** Returns the key of the part that gives an application the value; empty text for all. */
  private Optional<String> partWith(OutsideValue value) {
    int line = value.assignment().site().startLine();
    return value
        .nameInApplication()
        .or(() ->
            Optional.of(value.assignment().name())
                .filter(any -> file.kind() == FileKind.PROPERTIES))
        .flatMap(name ->
            byLine.getOrDefault(line, List.of()).stream()
                .limit(OutsideValues.MOST_KEYS_IN_LINE)
                .flatMap(entry -> partAround(entry, name).stream())
                .findFirst());
  }

  private static Optional<String> partAround(ConfigEntry entry, String name) {
    String key = entry.key();
    if (("." + key).endsWith("." + name)) {
      return Optional.of(key.substring(0, Math.max(key.length() - name.length() - 1, 0)));
    }
    boolean isItem =
        (key.endsWith("].name") && entry.value().equals(name))
            || (key.endsWith("]") && entry.value().startsWith(name + "="));
    return isItem ? Optional.of(key.substring(0, key.lastIndexOf('['))) : Optional.empty();
  }
}
