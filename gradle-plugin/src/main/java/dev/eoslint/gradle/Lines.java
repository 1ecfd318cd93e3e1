package dev.eoslint.gradle;

import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gradle.api.provider.Provider;

/** What the analysis is told: lines of {@code name=value}, as {@code GradleValues} reads them. */
final class Lines {
  private final List<String> lines = new ArrayList<>();

  static String line(String name, Object value) {
    return name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
  }

  /** The analysis works on real paths, while Gradle keeps some symbolic links. */
  static File real(File file) {
    try {
      return file.getCanonicalFile();
    } catch (IOException unreadable) {
      return file.getAbsoluteFile();
    }
  }

  void add(String name, Object value) {
    lines.add(line(name, value));
  }

  void addAll(String name, Iterable<?> values) {
    values.forEach(value -> add(name, value));
  }

  void addIfSet(String name, Provider<?> value) {
    if (value.isPresent()) {
      add(name, value.get());
    }
  }

  List<String> toList() {
    return List.copyOf(lines);
  }
}
