package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the configuration files of a tree on demand, each once and from any thread. */
public final class ConfigurationFiles {

  private static final Derivation<Optional<ConfigFile>> CONTENT =
      (file, text) -> ConfigReaders.read(file, text);

  private final SourceTree sources;
  private final Function<SourceFile, Optional<UnaryOperator<String>>> filters;
  private final Map<SourceFile, Optional<ConfigFile>> read = new ConcurrentHashMap<>();

  /** Creates a reader that applies the build's resource filtering to the values of each file. */
  public ConfigurationFiles(
      SourceTree sources, Function<SourceFile, Optional<UnaryOperator<String>>> filters) {
    this.sources = sources;
    this.filters = filters;
  }

  /** Returns a reader with the same filters over a view of the tree. */
  public ConfigurationFiles readingFrom(SourceTree view) {
    return new ConfigurationFiles(view, filters);
  }

  /** Returns what a file holds; nothing if no reader knows its language. */
  public Optional<ConfigFile> read(SourceFile file) {
    return read.computeIfAbsent(
        file,
        unread ->
            sources
                .derived(unread, CONTENT)
                .map(content -> filters.apply(unread).map(content::mapValues).orElse(content)));
  }

  /** Returns what the file {@code name} holds that is the value of an entry of the tree. */
  public ConfigFile embedded(String name, ConfigEntry entry) {
    return EmbeddedFile.read(name, entry, text(file(entry.site().file()).orElseThrow()));
  }

  /** Returns the documents of a file. */
  public Stream<ConfigDocument> documents(SourceFile file) {
    return read(file).stream().flatMap(content -> content.documents().stream());
  }

  /** Returns the files that were read so far, with what they hold after filtering. */
  public Map<SourceFile, Optional<ConfigFile>> readSoFar() {
    return Map.copyOf(read);
  }

  /** Returns the file at a path, if it is in the scope of the run and of a known language. */
  public Optional<SourceFile> file(String path) {
    return sources.file(path).filter(file -> file.kind() != FileKind.OTHER_TEXT);
  }

  /** Returns the files that can run or describe a deployment and contain one of {@code words}. */
  public List<SourceFile> scriptsWith(List<String> words) {
    return sources.containingAny(
        Stream.concat(
                Stream.of(FileKind.SHELL, FileKind.YAML, FileKind.DOTENV)
                    .flatMap(kind -> ofKind(kind).stream()),
                sources.otherTexts().stream().filter(file -> !file.test()))
            .toList(),
        words);
  }

  /**
   * Returns a {@linkplain SourceTree#perhapsSpelling quick test} for files with all these names.
   */
  public Predicate<SourceFile> perhapsSpelling(List<String> names) {
    return sources.perhapsSpelling(names);
  }

  /** Returns the text of a file. */
  public SourceText text(SourceFile file) {
    return sources.text(file);
  }

  /** Returns the files of a kind that do not belong to tests, sorted by path. */
  public List<SourceFile> ofKind(FileKind kind) {
    return sources.files(kind).stream().filter(file -> !file.test()).toList();
  }
}
