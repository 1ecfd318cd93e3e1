package dev.eoslint.analyzer.config.microprofile;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.VariableReads;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The properties that an application has while it runs with one profile. */
public final class ProfileProperties {

  /** SmallRye Config refuses expressions that nest deeper. */
  private static final int DEEPEST = 32;

  private static final Pattern NOT_IN_VARIABLE = Pattern.compile("[^A-Za-z0-9]");

  private final Optional<String> profile;
  private final NavigableMap<String, ConfigEntry> entries;
  private final NavigableMap<String, Value> variables;
  private final Map<String, Optional<ConfigProperty>> resolved = new HashMap<>();
  private final VariableReads reads;
  private int depth;

  /**
   * Creates the properties.
   *
   * @param entries the entry that wins for each name
   * @param variables what overrides them, by {@link #variableName}
   * @param reads gets each name as a part, since that of a variable can begin with a profile
   */
  ProfileProperties(
      Optional<String> profile,
      Map<String, ConfigEntry> entries,
      Map<String, Value> variables,
      VariableReads reads) {
    this.reads = reads;
    this.profile = profile;
    this.entries = new TreeMap<>(entries);
    this.variables = new TreeMap<>(variables);
  }

  /** Returns the name of the environment variable that sets a property. */
  static String variableName(String property) {
    return NOT_IN_VARIABLE.matcher(property).replaceAll("_").toUpperCase(Locale.ROOT);
  }

  /** Returns the profile; empty for the one that the application runs with by default. */
  public Optional<String> profile() {
    return profile;
  }

  /** Returns the names of the properties in files, sorted. */
  public List<String> names() {
    return List.copyOf(entries.keySet());
  }

  /** Returns a property, with its expressions resolved. An empty value clears a property. */
  public Optional<ConfigProperty> find(String name) {
    Optional<ConfigProperty> known = resolved.get(name);
    if (known == null) {
      if (depth == DEEPEST) {
        return Optional.empty();
      }
      // A property that refers to itself finds nothing.
      resolved.put(name, Optional.empty());
      depth++;
      known = fromVariable(name).or(() -> fromFile(name)).filter(found -> !found.is(""));
      depth--;
      resolved.put(name, known);
    }
    return known;
  }

  /**
   * Returns the properties whose names start with {@code prefix}, by the rest of the name. The
   * underscores of a variable that no file names are read as dots, as in Kafka's keys.
   */
  public Map<String, ConfigProperty> under(String prefix) {
    Set<String> ofFiles = startingWith(prefix, entries).collect(Collectors.toSet());
    Set<String> named =
        ofFiles.stream().map(ProfileProperties::variableName).collect(Collectors.toSet());
    reads.addPart(prefix);
    String start = variableName(prefix);
    Stream<String> ofVariables =
        startingWith(start, variables)
            .filter(name -> !named.contains(name))
            .map(name -> name.substring(start.length()).toLowerCase(Locale.ROOT).replace('_', '.'));
    Map<String, ConfigProperty> found = new TreeMap<>();
    Stream.concat(ofFiles.stream().map(name -> name.substring(prefix.length())), ofVariables)
        .sorted()
        .forEach(rest -> find(prefix + rest).ifPresent(property -> found.put(rest, property)));
    return found;
  }

  /** A stream of a submap counts its entries first, so the range needs an upper end too. */
  private static Stream<String> startingWith(String prefix, NavigableMap<String, ?> sorted) {
    return sorted.subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream();
  }

  private Optional<ConfigProperty> fromVariable(String name) {
    reads.addPart(name);
    return Optional.ofNullable(variables.get(variableName(name)))
        .flatMap(value ->
            value
                .innermostOrigin()
                .map(site -> new ConfigProperty(variableName(name), expanded(value, site), site)));
  }

  /** Expressions that the platform left in a variable are resolved like any other. */
  private Value expanded(Value value, Site site) {
    if (value instanceof Value.Composite composite) {
      return Value.concatenation(
          composite.parts().stream().map(part -> expanded(part, site)).toList());
    }
    return value
        .text()
        .filter(text -> text.contains("${"))
        .map(text -> resolve(text, site))
        .orElse(value);
  }

  private Optional<ConfigProperty> fromFile(String name) {
    return Optional.ofNullable(entries.get(name))
        .map(entry ->
            new ConfigProperty(
                entry.key(),
                resolve(Placeholders.outsideOfPod(entry.value().strip()), entry.valueSite()),
                entry.site()));
  }

  /** Returns the value of a text with expressions that is written at {@code site}. */
  public Value resolve(String text, Site site) {
    return Placeholders.resolve(
        text, site, PlaceholderSyntax.PROPERTIES, name -> find(name).map(ConfigProperty::value));
  }
}
