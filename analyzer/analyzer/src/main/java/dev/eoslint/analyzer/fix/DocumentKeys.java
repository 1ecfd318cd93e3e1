package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.YamlMapping;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.source.Deferred;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The keys of one document, indexed so that adding to it many times does not search it again. */
final class DocumentKeys {

  /** The keys by which a document of Spring Boot holds only under a condition. */
  private static final Pattern CONDITION =
      Pattern.compile("spring\\.(?:profiles|config\\.activate\\.[\\w-]+)(?:\\[\\d+])?");

  private final Set<String> uniformKeys = new HashSet<>();
  private final Map<String, ConfigEntry> lastByPrefix = new HashMap<>();
  private final List<String> conditions = new ArrayList<>();
  private final ConfigEntry last;
  private final Deferred<Optional<YamlMapping>> root;

  /** Takes at least one entry. */
  DocumentKeys(EditableText text, List<ConfigEntry> entries) {
    for (ConfigEntry entry : entries) {
      uniformKeys.add(SpringNames.uniform(entry.key()));
      prefixes(entry.key()).forEach(prefix -> lastByPrefix.put(prefix, entry));
      if (CONDITION.matcher(entry.key()).matches()) {
        conditions.add(entry.value().strip());
      }
    }
    last = entries.get(entries.size() - 1);
    root =
        new Deferred<>(
            () -> YamlMapping.rootAt(text.source(), text.start(entries.get(0).keySite())));
  }

  /** Returns {@code a}, {@code a.b} and {@code a.b.c} for the last of them. */
  private static List<String> prefixes(String key) {
    List<String> prefixes = new ArrayList<>();
    for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
      prefixes.add(key.substring(0, dot));
    }
    prefixes.add(key);
    return prefixes;
  }

  /** Returns whether it has {@code property} in any spelling. */
  boolean has(String property) {
    return uniformKeys.contains(SpringNames.uniform(property));
  }

  /** Returns the most names at the start of {@code property} that one of its keys has too. */
  int commonNames(String property) {
    return (int) prefixes(property).stream().takeWhile(lastByPrefix::containsKey).count();
  }

  /** Returns the last of the entries whose keys have most in common with {@code property}. */
  ConfigEntry nearest(String property) {
    ConfigEntry nearest = last;
    for (String prefix : prefixes(property)) {
      nearest = lastByPrefix.getOrDefault(prefix, nearest);
    }
    return nearest;
  }

  /** Returns the profiles and other conditions under which it holds. */
  List<String> conditions() {
    return conditions;
  }

  /** Returns its outermost mapping, if it is plain YAML or JSON. */
  Optional<YamlMapping> root() {
    return root.get();
  }
}
