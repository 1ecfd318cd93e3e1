package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether the repository may override the default of a variable or property.
 *
 * <p>It searches the text of the files, so that a Helm chart or launcher counts even if it is not
 * understood or not matched to the module.
 */
public final class VariableSearch {

  /**
   * The start of a whole name that is not read by a placeholder. It can follow an option's dashes.
   */
  private static final String START = "(?<![\\w.$-])(?<!\\$[{(])(?:-D|--)?";

  private final Configurations configurations;
  private final Map<String, Boolean> answers = new HashMap<>();
  private final Map<String, Optional<Value>> definitions = new HashMap<>();

  public VariableSearch(Configurations configurations) {
    this.configurations = configurations;
  }

  /** Returns whether a file names {@code name} other than in a placeholder or a comment. */
  public boolean maybeSet(String name) {
    return configurations.isSharedLibrary() || answers.computeIfAbsent(name, this::search);
  }

  /**
   * Returns the constant that all definitions of the property {@code name} give it, whether or not
   * their files are seen to be loaded. A file for development does not say what production uses,
   * and a variable in upper case belongs to the deployment.
   */
  public Optional<Value> onlyDefinition(String name) {
    return configurations.isSharedLibrary() || name.equals(name.toUpperCase(Locale.ROOT))
        ? Optional.empty()
        : definitions.computeIfAbsent(name, this::findDefinition);
  }

  /**
   * Returns whether it has such a constant, and no file has it under a key such as a chart's
   * values.
   */
  public boolean isFixed(String name) {
    Pattern nested = Pattern.compile("\\." + Spellings.of(name) + "$");
    return onlyDefinition(name).isPresent()
        && configurations
            .settingDocuments(name)
            .filter(document -> !SpringEnvironment.reads(document.path()))
            .flatMap(document -> document.entries().stream())
            .noneMatch(entry -> nested.matcher(entry.key()).find());
  }

  /** Returns the entry that has the {@linkplain #onlyDefinition only definition} of a property. */
  public Optional<ConfigEntry> onlyEntry(String name) {
    return onlyDefinition(name)
        .flatMap(any ->
            entriesNear(name).filter(entry -> SpringNames.same(name, entry.key())).findFirst());
  }

  /** Returns the entries for production that have exactly this key, under any prefix. */
  public Stream<ConfigEntry> entriesEndingIn(String key) {
    return entriesNear(key).filter(entry -> ("." + entry.key()).endsWith("." + key));
  }

  private Stream<ConfigEntry> entriesNear(String name) {
    return configurations
        .settingDocuments(name)
        .filter(document -> !isForDevelopment(document))
        .flatMap(document -> document.entries().stream());
  }

  private Optional<Value> findDefinition(String name) {
    List<ConfigEntry> entries =
        entriesNear(name).filter(entry -> SpringNames.same(name, entry.key())).toList();
    Set<String> files =
        entries.stream().map(entry -> entry.site().file()).collect(Collectors.toSet());
    // A launcher, a manifest or a script may override the files.
    if (entries.isEmpty() || !filesSetting(name).allMatch(files::contains)) {
      return Optional.empty();
    }
    return Optional.of(
            Value.oneOf(
                entries.stream()
                    .map(entry -> Placeholders.parse(entry.value(), entry.site()))
                    .toList()))
        .filter(value -> value.text().filter(text -> !text.isBlank()).isPresent());
  }

  private static boolean isForDevelopment(ConfigDocument document) {
    String path = document.path();
    return Environments.isDevelopment(Folders.name(path))
        || Stream.of("spring.config.activate.on-profile", "spring.profiles")
            .flatMap(key -> document.find(key).stream())
            .anyMatch(profile -> Environments.isDevelopment(profile.value()));
  }

  /**
   * Returns the files with a line that {@code text} is found in, comments aside.
   *
   * @param name is part of each match, in some spelling
   */
  public Stream<String> filesWith(String name, Pattern text) {
    return configurations.settingTexts(name).filter(file -> isIn(file, text)).map(SourceText::path);
  }

  private static boolean isIn(SourceText file, Pattern text) {
    return hasLine(file, text) && hasLine(file.withoutComments(), text);
  }

  private static boolean hasLine(SourceText file, Pattern text) {
    return file.content().lines().anyMatch(text.asPredicate());
  }

  private boolean search(String name) {
    return filesSetting(name).findAny().isPresent();
  }

  private Stream<String> filesSetting(String name) {
    Pattern whole = Pattern.compile(START + Spellings.of(name) + "(?![\\w.-])");
    return filesWith(name, whole).filter(file -> !configurations.setsOnlyElsewhere(file, whole));
  }
}
