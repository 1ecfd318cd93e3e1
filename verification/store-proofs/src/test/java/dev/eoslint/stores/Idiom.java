package dev.eoslint.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The body of a listener, with what it needs around it. The module's README lists the keys.
 *
 * @param keys those of its entry, over those of its file
 */
record Idiom(String name, Map<?, ?> keys) {

  private static final Path FOLDER = Path.of("src/test/resources/idioms");

  /** Returns the idioms whose names match {@code -Didioms}, by default all. */
  static List<Idiom> selected() throws IOException {
    List<Idiom> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(FOLDER)) {
      for (Path file : files.sorted().toList()) {
        all.addAll(in(file));
      }
    }
    Pattern wanted = Pattern.compile(System.getProperty("idioms", ""));
    return all.stream().filter(idiom -> wanted.matcher(idiom.name).find()).toList();
  }

  private static List<Idiom> in(Path file) throws IOException {
    Map<?, ?> shared =
        (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file));
    String prefix = file.getFileName().toString().replace(".yml", "/");
    List<Idiom> idioms = new ArrayList<>();
    for (Map.Entry<?, ?> entry : ((Map<?, ?>) shared.get("idioms")).entrySet()) {
      Map<Object, Object> keys = new HashMap<>(shared);
      keys.putAll((Map<?, ?>) entry.getValue());
      idioms.add(new Idiom(prefix + entry.getKey(), keys));
    }
    return idioms;
  }

  Retry retry() {
    return Retry.valueOf(constant("retry"));
  }

  Server server() {
    return Server.valueOf(constant("server"));
  }

  /** Returns the empty string for a missing key. */
  String text(String key) {
    return keys.containsKey(key) ? keys.get(key).toString() : "";
  }

  Map<String, String> table(String key) {
    Map<String, String> table = new TreeMap<>();
    if (keys.get(key) instanceof Map<?, ?> entries) {
      entries.forEach((name, value) -> table.put(name.toString(), value.toString()));
    }
    return table;
  }

  private String constant(String key) {
    return text(key).toUpperCase(Locale.ROOT).replace('-', '_');
  }

  @Override
  public String toString() {
    return name;
  }
}
