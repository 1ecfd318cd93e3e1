package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.config.VariableReads;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the environment of an application sets. It overrides the files.
 *
 * <p>A name with dots is a property of the command line or a system property, any other name that
 * of an environment variable, which may set several properties: the letters and digits count alone.
 */
final class EnvironmentVariables {

  private static final Pattern DASHED = Pattern.compile("[a-z0-9.]++-[a-z0-9.-]++");
  private static final Pattern VARIABLE = Pattern.compile("[A-Z0-9_]++");

  private final Map<String, Value> byName;
  private final Map<String, String> names = new HashMap<>();

  private final VariableReads reads;
  private final boolean complete;

  /** Creates the environment that holds these variables, and notes each search in {@code reads}. */
  EnvironmentVariables(Map<String, Value> byName, VariableReads reads) {
    this.reads = reads;
    reads.addName(ApplicationJson.PROPERTY);
    this.byName = new TreeMap<>(byName);
    this.complete =
        new TreeMap<>(byName)
            .entrySet().stream()
                .filter(variable ->
                    Words.joined(variable.getKey()).equals(Words.joined(ApplicationJson.PROPERTY)))
                .allMatch(json -> addJson(json.getValue()));
    this.byName.replaceAll((name, value) -> resolved(value, byName));
    this.byName.keySet().forEach(name -> names.put(Words.joined(name), name));
  }

  /**
   * Its properties override variables and system properties, but not the command line. A name with
   * dots can be either of the last two, so its value is then not known.
   */
  private boolean addJson(Value json) {
    Optional<Map<String, Value>> properties = ApplicationJson.propertiesOf(json);
    properties.ifPresent(found ->
        found.forEach((name, value) ->
            byName.merge(
                name,
                value,
                (dotted, added) ->
                    dotted.sameMeaning(added)
                        ? dotted
                        : new Value.External(name, Optional.empty(), dotted.origins()))));
    return properties.isPresent();
  }

  /** Returns whether no variable holds properties that could not be read. */
  boolean complete() {
    return complete;
  }

  /**
   * Resolves the placeholders that the platform left in the value of a variable, as Spring does. A
   * {@code $(NAME)} that is still there stays text.
   */
  private Value resolved(Value value, Map<String, Value> variables) {
    if (value instanceof Value.Composite composite) {
      return Value.concatenation(
          composite.parts().stream().map(part -> resolved(part, variables)).toList());
    }
    if (value instanceof Value.External variable && variable.example().isPresent()) {
      // A file for development proves no text, but shows a part that differs between instances.
      Value shown = resolved(new Value.Known(variable.example().get(), value.origins()), variables);
      return shown.hasPart(Value.PerInstance.class) || shown.hasPart(Value.Random.class)
          ? shown
          : value;
    }
    Optional<String> text = value.text().filter(known -> known.contains("${"));
    Optional<Site> site = value.innermostOrigin();
    return text.isPresent() && site.isPresent()
        ? Placeholders.resolve(
            text.get().replace("$(", "$$("),
            site.get(),
            PlaceholderSyntax.PROPERTIES,
            name -> {
              reads.addName(name);
              return Optional.ofNullable(variables.get(name));
            })
        : value;
  }

  /** Returns the variable that sets a property, in whatever way both are spelled. */
  Optional<Value> ofProperty(String name) {
    return nameFor(name, reads).map(byName::get);
  }

  /** Returns the text of that variable, if it is known. */
  Optional<String> textOf(String name) {
    return nameFor(name, reads.forMeaning()).map(byName::get).flatMap(Value::text);
  }

  /**
   * Returns the variable that a placeholder finds.
   *
   * @param name the name in the placeholder
   * @param relaxed whether it is spelled so that variables of other spellings are found too
   */
  Optional<Value> ofPlaceholder(String name, boolean relaxed) {
    reads.addName(name);
    return Optional.ofNullable(byName.get(name))
        .or(() -> relaxed ? ofProperty(name) : Optional.empty());
  }

  /** Returns a variable as a property. */
  Optional<SpringProperty> property(String canonicalName) {
    return ofProperty(canonicalName).flatMap(value -> property(canonicalName, value));
  }

  /** Returns the variables that set entries of a map property, with Kafka's spelling of the key. */
  List<SpringProperty> under(String canonicalPrefix) {
    reads.addPart(canonicalPrefix);
    List<SpringProperty> below = new ArrayList<>();
    byName.forEach((name, value) ->
        SpringNames.mapKeyOfEnvironmentVariable(canonicalPrefix, name)
            .flatMap(key -> property(key, ofProperty(name).orElse(value)))
            .ifPresent(below::add));
    return below;
  }

  /** Returns the name of the environment variable that sets a property. */
  Optional<String> variableOf(String property) {
    return nameFor(property, reads).filter(name -> !name.contains("."));
  }

  /**
   * Returns the name under which a property is set. Boot's {@code SystemEnvironmentPropertyMapper}
   * drops all dashes of a property or turns all into underscores, so it finds no mixture.
   */
  private Optional<String> nameFor(String property, VariableReads noted) {
    noted.addName(property);
    return Optional.ofNullable(names.get(Words.joined(property)))
        .filter(name ->
            !DASHED.matcher(property).matches()
                || !VARIABLE.matcher(name).matches()
                || Stream.of("", "_")
                    .map(dash -> property.replace("-", dash).replace('.', '_'))
                    .anyMatch(name::equalsIgnoreCase));
  }

  private Optional<SpringProperty> property(String key, Value value) {
    return value.origins().stream()
        .findFirst()
        .map(
            (Site site) -> new SpringProperty(key, value, site, Optional.empty(), variableOf(key)));
  }
}
