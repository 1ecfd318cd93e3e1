package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.GeneratedFiles;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The generated files of a unit's modules. No folder is listed and no file is read before a type is
 * asked for, so the analysis of other code does not depend on build output.
 */
final class GeneratedSources {
  private static final int LARGEST = 2 << 20;

  private final Deferred<Map<String, List<Path>>> byName;
  private final Map<String, Optional<String>> asked = new ConcurrentHashMap<>();

  GeneratedSources(List<Path> modules) {
    this.byName =
        new Deferred<>(() ->
            modules.stream()
                .flatMap(module -> GeneratedFiles.in(module).stream())
                .collect(Collectors.groupingBy(FileNames::name)));
  }

  /** Returns the file of a top-level type. One that cannot be read or parsed declares nothing. */
  Optional<JavaFile> declaring(String qualifiedName) {
    return asked
        .computeIfAbsent(qualifiedName, this::textOf)
        .map(text ->
            new JavaFileParser().parse(new SourceText(qualifiedName + ".java", text)).file())
        .filter(file -> file.packageName().equals(ClassPath.packageOf(qualifiedName)));
  }

  /** Returns whether each type that was asked for would still get the same answer. */
  boolean areUnchangedIn(List<Path> current) {
    GeneratedSources now = new GeneratedSources(current);
    return asked.entrySet().stream()
        .allMatch(each -> now.textOf(each.getKey()).equals(each.getValue()));
  }

  private Optional<String> textOf(String qualifiedName) {
    String path = "/" + qualifiedName.replace('.', '/') + ".java";
    return byName.get().getOrDefault(Folders.name(path), List.of()).stream()
        .filter(file -> FileNames.toString(file).replace('\\', '/').endsWith(path))
        .findFirst()
        .flatMap(GeneratedSources::read);
  }

  private static Optional<String> read(Path file) {
    try {
      return Disk.size(file) > LARGEST
          ? Optional.empty()
          : Optional.of(SourceText.read(file).content());
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }
}
