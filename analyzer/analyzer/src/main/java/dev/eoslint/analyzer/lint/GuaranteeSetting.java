package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.guarantee.Promise;
import java.util.List;

/**
 * An entry under {@code guarantees} in the settings.
 *
 * @param pipelines the id or name of a pipeline, in which {@code *} stands for any text
 */
public record GuaranteeSetting(String pipelines, Promise promise) {

  /** Returns whether the pattern matches one of a pipeline's names. */
  boolean matchesAny(List<String> names) {
    return names.stream().anyMatch(this::matches);
  }

  /** A regular expression would backtrack on patterns with many stars. */
  private boolean matches(String name) {
    List<String> parts = List.of(pipelines.split("\\*", -1));
    if (parts.size() == 1) {
      return name.equals(pipelines);
    } else if (!name.startsWith(parts.get(0))) {
      return false;
    }
    int position = parts.get(0).length();
    for (String part : parts.subList(1, parts.size() - 1)) {
      int found = name.indexOf(part, position);
      if (found < 0) {
        return false;
      }
      position = found + part.length();
    }
    return name.substring(position).endsWith(parts.get(parts.size() - 1));
  }
}
