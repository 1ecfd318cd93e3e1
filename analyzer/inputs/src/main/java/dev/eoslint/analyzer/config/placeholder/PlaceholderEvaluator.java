package dev.eoslint.analyzer.config.placeholder;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives the values of the parts of one text. */
record PlaceholderEvaluator(Site site, PropertyLookup properties) {

  private static final Pattern RANDOM =
      Pattern.compile(
          "random\\.(?:uuid|shortuuid|uuid2|value|port|int|integer|long|float)\\b.*|quarkus\\.uuid");
  private static final Pattern UPPER_BOUND = Pattern.compile("\\b(\\d{1,18})\\s*+[)\\]]$");
  private static final Pattern LITERAL_STRING = Pattern.compile("\\s*'((?:[^']|'')*)'\\s*");
  private static final Pattern ENVIRONMENT_READ =
      Pattern.compile(
          "\\s*@?(?:systemEnvironment|environment|systemProperties)"
              + "(?:\\[\\s*'([^']+)'\\s*]|\\.getProperty\\(\\s*'([^']+)'\\s*\\))\\s*");
  private static final Pattern NEW_UUID =
      Pattern.compile("\\s*T\\(\\s*java\\.util\\.UUID\\s*\\)\\.randomUUID\\(\\).*");
  private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Z_][A-Z0-9_]*");

  /** Only a shell can cut a value, as in <code>${HOSTNAME##*-}</code>. */
  private static final Pattern CUT_BY_SHELL = Pattern.compile("[#%/^,]");

  /** The defaults of a property called {@code env} that look like the name of a variable. */
  private static final Set<String> STAGES = Set.of("DEV", "LOCAL", "PROD", "QA", "TEST");

  Value literal(String text) {
    return Value.known(text, site);
  }

  /** Returns a part that may stand for anything, also for nothing at all. */
  Value unknown() {
    return Value.unknown(site);
  }

  /** Returns an expression that is named by its text but not understood. */
  Value named(String source) {
    return new Value.External(source, Optional.empty(), List.of(site));
  }

  /**
   * Returns the value of a property or variable. Its default is evaluated only if it is not set.
   */
  Value reference(String name, Optional<Supplier<Value>> defaultValue) {
    if (RANDOM.matcher(name).matches()) {
      Value.Random random = new Value.Random("${" + name + "}", List.of(site));
      Matcher bound = UPPER_BOUND.matcher(name);
      return bound.find() ? random.below(Long.parseLong(bound.group(1))) : random;
    }
    return properties
        .find(name)
        .map(found -> found.seenAt(site))
        .or(() -> ofProvider(name, defaultValue))
        .orElseGet(() -> fromEnvironment(name, defaultValue));
  }

  /**
   * Kafka's configuration providers also use a colon, as in <code>${env:POD_NAME}</code> and <code>
   * ${file:/run/kafka.properties:id}</code>. What follows it is no default (KIP-421).
   */
  private Optional<Value> ofProvider(String name, Optional<Supplier<Value>> rest) {
    if (name.equals("env")) {
      return rest.flatMap(each -> each.get().text())
          .filter(text -> VARIABLE_NAME.matcher(text).matches() && !STAGES.contains(text))
          .map(variable -> reference(variable, Optional.empty()));
    }
    return rest.filter(any -> name.equals("file") || name.equals("directory"))
        .flatMap(each -> each.get().text())
        .filter(text -> text.contains(":"))
        .map(text -> named(name + ":" + text));
  }

  private Value fromEnvironment(String name, Optional<Supplier<Value>> defaultValue) {
    boolean certain = defaultValue.isEmpty() || InstanceUniqueNames.isAlwaysSet(name);
    if (certain
        && !CUT_BY_SHELL.matcher(name).find()
        && InstanceUniqueNames.isInstanceUnique(name)) {
      Value.PerInstance value =
          InstanceUniqueNames.valueOf(name, evidence(name), /* ofEnvironment= */ true, site);
      return defaultValue.map(Supplier::get).map(value::withDefault).orElse(value);
    }
    return new Value.External(name, defaultValue.map(Supplier::get), List.of(site));
  }

  private static String evidence(String name) {
    return (VARIABLE_NAME.matcher(name).matches() ? "environment variable " : "property ") + name;
  }

  /** Returns the value of an expression of Spring's expression language. */
  Value expression(String source) {
    Matcher literal = LITERAL_STRING.matcher(source);
    if (literal.matches()) {
      return Value.known(literal.group(1).replace("''", "'"), site);
    }
    Matcher environment = ENVIRONMENT_READ.matcher(source);
    if (environment.matches()) {
      String bracketed = environment.group(1);
      return reference(bracketed == null ? environment.group(2) : bracketed, Optional.empty());
    }
    if (NEW_UUID.matcher(source).matches()) {
      return new Value.Random("UUID.randomUUID()", List.of(site));
    }
    return Value.unknown(site);
  }
}
