package dev.eoslint.analyzer.model;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An immutable map from modules that finds the module of a file without a scan of all others. */
final class ByFolder<V> extends AbstractMap<ApplicationModule, V> {

  private final Map<ApplicationModule, V> values;
  private final Map<String, V> byRoot = new HashMap<>();

  ByFolder(Map<ApplicationModule, V> values) {
    this.values = Map.copyOf(values);
    values.forEach((module, value) -> byRoot.put(module.root(), value));
  }

  /** Returns the value of the innermost module that contains {@code file}. */
  Optional<V> innermostAround(String file) {
    for (int end = file.lastIndexOf('/'); end > 0; end = file.lastIndexOf('/', end - 1)) {
      V value = byRoot.get(file.substring(0, end));
      if (value != null) {
        return Optional.of(value);
      }
    }
    return Optional.ofNullable(byRoot.get(""));
  }

  @Override
  public @Nullable V get(Object module) {
    return values.get(module);
  }

  @Override
  public Set<Entry<ApplicationModule, V>> entrySet() {
    return values.entrySet();
  }
}
