package dev.eoslint.analyzer.lint;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.rule.Confidence;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Generates the JSON Schema of the settings file, for completion and validation in editors. */
public final class SettingsSchema {

  private static final Map<String, ?> STRING = Map.of("type", "string");
  private static final Map<String, ?> POSITIVE = Map.of("type", "integer", "minimum", 1);
  private static final Map<String, ?> RULES = Map.of("$ref", "#/$defs/rules");
  private static final Map<String, ?> RULE = Map.of("$ref", "#/$defs/rule");

  private SettingsSchema() {}

  /** Returns the schema for settings that may name the rules of {@code catalogue}. */
  public static String of(RuleCatalogue catalogue) {
    Map<String, Object> settings = new HashMap<>();
    for (SettingKey key : SettingKey.values()) {
      settings.put(key.word(), described(formOf(key), key.description()));
    }
    Map<String, Object> rules = new HashMap<>();
    catalogue.rules().forEach(rule -> rules.put(rule.name(), described(RULE, rule.title())));
    catalogue
        .groups()
        .forEach(group -> rules.put(group.name(), described(RULE, "Group: " + group.title())));
    Map<String, Object> schema = described(object(settings), "Settings of eoslint.");
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("$defs", Map.of("rules", object(rules), "rule", ruleSetting()));
    return toJson(schema);
  }

  private static Map<String, ?> formOf(SettingKey key) {
    return switch (key) {
      case ACTIVE_PROFILES -> list(matching(RuntimeSettings.PROFILE.pattern()));
      case CONFIGURATION -> {
        Map<String, ?> files =
            list(either(STRING, Map.of("type", "object", "additionalProperties", list(STRING))));
        yield either(files, Map.of("type", "object", "additionalProperties", files));
      }
      case DOCS_URL -> matching("https?://.+");
      case EFFECTS -> list(effect());
      case EXCLUDE, PEERS -> list(STRING);
      case FAIL_ON -> oneOf(FailingLevel.words());
      case FAIL_ON_GAPS,
          FAIL_ON_INCOMPLETE,
          FAIL_ON_STALE_BASELINE,
          FAIL_ON_UNCHECKED,
          INCLUDE_TESTS,
          READ_LIBRARIES,
          STRICT ->
          Map.of("type", "boolean");
      case GUARANTEES ->
          Map.of(
              "type", List.of("object", "null"), "additionalProperties", oneOf(Promises.words()));
      case INSTANCES ->
          either(
              POSITIVE,
              Map.of("type", List.of("object", "null"), "additionalProperties", POSITIVE));
      case KAFKA_VERSION -> Map.of("type", List.of("string", "number"));
      case MINIMUM_CONFIDENCE ->
          oneOf(Stream.of(Confidence.values()).map(Confidence::word).toList());
      case MINIMUM_SEVERITY -> oneOf(RuleSettings.SEVERITIES);
      case OVERRIDES ->
          list(object(Map.of("paths", list(STRING), "rules", RULES), "paths", "rules"));
      case RULES -> RULES;
      case TRANSACTIONAL_TOPICS -> list(matching(RuntimeSettings.TOPIC.pattern()));
    };
  }

  private static Map<String, ?> ruleSetting() {
    return either(
        oneOf(RuleSetting.words()),
        object(Map.of("severity", oneOf(RuleSettings.SEVERITIES)), "severity"));
  }

  private static Map<String, ?> effect() {
    Map<String, Object> properties =
        new HashMap<>(
            Map.of(
                "type",
                STRING,
                "kind",
                oneOf(DeclaredClient.kindWords()),
                "keyArgument",
                POSITIVE,
                "keys",
                either(STRING, list(STRING))));
    EffectDeclarations.METHODS.forEach(
        methods -> properties.put(methods, either(STRING, list(STRING))));
    return object(properties, "type", "kind");
  }

  /** In YAML, a section whose entries are all commented out is null. */
  private static Map<String, ?> object(Map<String, ?> properties, String... required) {
    List<String> types = required.length == 0 ? List.of("object", "null") : List.of("object");
    return Map.of(
        "type",
        types,
        "properties",
        properties,
        "required",
        List.of(required),
        "additionalProperties",
        false);
  }

  private static Map<String, ?> list(Map<String, ?> items) {
    return Map.of("type", List.of("array", "null"), "items", items);
  }

  private static Map<String, ?> matching(String regex) {
    return Map.of("type", "string", "pattern", "^" + regex + "$");
  }

  private static Map<String, ?> oneOf(List<String> words) {
    return Map.of("enum", words);
  }

  private static Map<String, ?> either(Map<String, ?> first, Map<String, ?> second) {
    return Map.of("anyOf", List.of(first, second));
  }

  private static Map<String, Object> described(Map<String, ?> form, String description) {
    Map<String, Object> schema = new HashMap<>(form);
    schema.put("description", description);
    return schema;
  }

  private static String toJson(Map<String, ?> schema) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
      json.setPrettyPrinter(
          new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")));
      write(schema, json);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text + "\n";
  }

  private static void write(Object value, JsonGenerator json) throws IOException {
    if (value instanceof Map<?, ?> object) {
      json.writeStartObject();
      for (Map.Entry<?, ?> field : new TreeMap<>(object).entrySet()) {
        json.writeFieldName(field.getKey().toString());
        write(field.getValue(), json);
      }
      json.writeEndObject();
    } else if (value instanceof List<?> array) {
      json.writeStartArray();
      for (Object item : array) {
        write(item, json);
      }
      json.writeEndArray();
    } else {
      json.writeObject(value);
    }
  }
}
