package dev.eoslint.stores;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The entries of a YAML file that describes listeners. The module's README lists the keys. */
record Parts(Map<?, ?> keys) {

  static Parts read(Path file) {
    try {
      return new Parts(
          (Map<?, ?>)
              new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file)));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the empty string for a missing key. */
  String text(String key) {
    return keys.containsKey(key) ? keys.get(key).toString() : "";
  }

  /** Returns a value as the name of an enum constant. */
  String constant(String key) {
    return text(key).toUpperCase(Locale.ROOT).replace('-', '_');
  }

  Map<String, String> table(String key) {
    Map<String, String> table = new TreeMap<>();
    under(key).keys.forEach((name, value) -> table.put(name.toString(), value.toString()));
    return table;
  }

  Parts under(String key) {
    return new Parts(keys.get(key) instanceof Map<?, ?> entries ? entries : Map.of());
  }

  /** Returns these entries, with those of {@code others} in place of any that have their key. */
  Parts with(Map<?, ?> others) {
    Map<Object, Object> all = new TreeMap<>(keys);
    all.putAll(others);
    return new Parts(all);
  }

  Server server() {
    return Server.valueOf(constant("server"));
  }
}
