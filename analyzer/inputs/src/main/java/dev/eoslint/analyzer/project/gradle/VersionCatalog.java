package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.project.model.BuildFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlTable;

/**
 * Turns a version catalog into the variables that scripts use, such as {@code libs.kafka.clients}
 * for the alias {@code kafka-clients}. Source: "Version Catalogs" in Gradle's user manual.
 */
final class VersionCatalog {
  static final String SUFFIX = ".versions.toml";

  private final String name;
  private final Map<String, String> variables = new HashMap<>();

  private VersionCatalog(String name) {
    this.name = name;
  }

  /** Reads a TOML catalog, or throws {@link BuildFileException}. */
  static Map<String, String> ofToml(String name, String content) {
    TomlParseResult toml = Toml.parse(content);
    if (toml.hasErrors()) {
      throw new BuildFileException("it is not valid TOML", toml.errors().get(0).position().line());
    }
    VersionCatalog catalog = new VersionCatalog(name);
    catalog.addAll(toml.get("versions"), "versions.", catalog::version);
    catalog.addAll(toml.get("libraries"), "", catalog::library);
    catalog.addAll(toml.get("bundles"), "bundles.", catalog::bundle);
    catalog.addAll(toml.get("plugins"), "plugins.", catalog::library);
    return catalog.variables;
  }

  /** Reads a catalog that a block in {@code versionCatalogs} of the settings declares. */
  static Map<String, String> ofBlock(String name, Statement block) {
    VersionCatalog catalog = new VersionCatalog(name);
    block.body().forEach(catalog::declare);
    return catalog.variables;
  }

  private void declare(Statement statement) {
    List<String> parts = new ArrayList<>(Expressions.strings(statement.text()));
    if (parts.size() < 2) {
      return;
    }
    String alias = parts.remove(0);
    if (statement.text().contains(".versionRef")) {
      parts.add(reference("versions." + parts.remove(parts.size() - 1)));
    }
    switch (statement.name()) {
      case "library", "alias" -> variables.put(accessor(alias), String.join(":", parts));
      case "version", "plugin" ->
          variables.put(accessor(statement.name() + "s." + alias), String.join(":", parts));
      case "bundle" -> variables.put(accessor("bundles." + alias), references(parts));
      default -> {}
    }
  }

  private void addAll(@Nullable Object section, String prefix, Function<Object, String> notation) {
    if (section instanceof TomlTable table) {
      table
          .toMap()
          .forEach(
              (alias, entry) -> variables.put(accessor(prefix + alias), notation.apply(entry)));
    }
  }

  private String library(Object entry) {
    if (!(entry instanceof TomlTable table)) {
      return entry.toString();
    }
    return strings(table, "id", "module", "group", "name").collect(Collectors.joining(":"))
        + ":"
        + version(table.get("version"));
  }

  private String bundle(Object entry) {
    return entry instanceof TomlArray aliases ? references(aliases.toList()) : "";
  }

  private String version(@Nullable Object entry) {
    if (!(entry instanceof TomlTable table)) {
      return Objects.toString(entry, "");
    }
    return table.get("ref") instanceof String alias
        ? reference("versions." + alias)
        : strings(table, "prefer", "require", "strictly").findFirst().orElse("");
  }

  private static Stream<String> strings(TomlTable table, String... keys) {
    return Arrays.stream(keys).filter(table::isString).map(key -> String.valueOf(table.get(key)));
  }

  private String references(List<?> aliases) {
    return aliases.stream()
        .map(alias -> reference(alias.toString()))
        .collect(Collectors.joining(","));
  }

  private String reference(String alias) {
    return "${" + accessor(alias) + "}";
  }

  private String accessor(String alias) {
    return name + "." + alias.replace('-', '.').replace('_', '.');
  }
}
