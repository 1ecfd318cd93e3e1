package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses the files that fixes edit, each once. */
final class ParsedFiles {

  private final SourceTree sources;
  private final PropertyUses propertyUses;
  private final JavaProject project;
  private final Map<String, Optional<JavaCode>> code = new HashMap<>();
  private final Map<String, Optional<ConfigText>> configs = new HashMap<>();
  private final Deferred<ConfigConstants> constants = new Deferred<>(ConfigConstants::load);

  ParsedFiles(SourceTree sources) {
    this.sources = sources;
    this.project = new JavaProject(sources, new JavaFrontend(sources), name -> false);
    this.propertyUses = new PropertyUses(sources);
  }

  /** Returns the Java file of {@code site}, if it is one and all of it parses. */
  Optional<JavaCode> java(Site site) {
    return code.computeIfAbsent(
        site.file(),
        path ->
            sources
                .file(path)
                .filter(file -> file.kind() == FileKind.JAVA)
                .flatMap(file -> JavaCode.parse(sources.text(file), project)));
  }

  /** Returns the Java files that contain {@code word} and parse. */
  Stream<JavaCode> javaContaining(String word) {
    return sources.javaFilesContaining(word).stream()
        .flatMap(file -> java(Site.startOf(file.path())).stream());
  }

  SourceTree sources() {
    return sources;
  }

  PropertyUses propertyUses() {
    return propertyUses;
  }

  Optional<EditableText> text(String path) {
    return sources.file(path).map(sources::text).map(EditableText::new);
  }

  /** Returns a configuration file, if it is one and all of it parses. */
  Optional<ConfigText> config(String path) {
    return configs.computeIfAbsent(path, any -> sources.file(path).flatMap(this::readConfig));
  }

  private Optional<ConfigText> readConfig(SourceFile file) {
    SourceText text = sources.text(file);
    return ConfigReaders.read(file, text)
        .filter(read -> read.complete() && file.kind() != FileKind.DOTENV)
        .map(read -> new ConfigText(new EditableText(text), file.kind(), read.documents()));
  }

  /** Returns whether the code of the project reads a variable in one place only. */
  boolean isUsedOnce(Variable variable, JavaCode declaring) {
    String name = variable.name();
    if (declaring.methodAround(variable.site()).isPresent()
        || variable.modifiers().contains("private")) {
      return declaring.uses(variable).count() == 1;
    }
    List<SourceFile> mentioning =
        name.matches("\\w+") ? sources.javaFilesContaining(name) : List.of();
    if (mentioning.size() > 2) {
      return false;
    }
    // A file that does not parse may use it any number of times.
    return mentioning.stream()
            .mapToLong(file ->
                java(Site.startOf(file.path())).map(it -> it.uses(variable).count()).orElse(2L))
            .sum()
        == 1;
  }

  /** Returns whether the project has a type of its own with this simple name. */
  boolean declaresType(String simpleName) {
    return !sources.javaFilesNamed(simpleName).isEmpty();
  }

  ConfigConstants constants() {
    return constants.get();
  }
}
