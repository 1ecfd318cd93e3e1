package dev.eoslint.cli;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the Gradle plugin has written: lines of {@code name=value}, with URL-encoded values. The
 * plugin runs the jar of its own version, so the format is no contract.
 */
@DirectFileAccess("Gradle skips an unchanged check by its InputDigest.")
final class GradleValues {
  private final Map<String, List<String>> values = new HashMap<>();

  GradleValues(List<Path> files) throws IOException {
    for (Path file : files) {
      for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
        String[] parts = line.split("=", 2);
        values
            .computeIfAbsent(parts[0], name -> new ArrayList<>())
            .add(URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
      }
    }
  }

  List<String> all(String name) {
    return List.copyOf(values.getOrDefault(name, List.of()));
  }

  /** The last one wins: the options of a task follow the properties of the extension. */
  Optional<String> value(String name) {
    return all(name).stream().reduce((earlier, later) -> later);
  }

  Optional<Boolean> truth(String name) {
    return value(name).map(Boolean::valueOf);
  }

  boolean isOn(String name) {
    return truth(name).orElse(false);
  }

  /** Returns a path that the plugin always writes. */
  Path path(String name) {
    return Path.of(value(name).orElseThrow());
  }

  List<Path> paths(String name) {
    return all(name).stream().map(Path::of).toList();
  }
}
