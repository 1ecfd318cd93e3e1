package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Adds files to the build of a request, and never changes any. Paths are relative to its root. */
@DirectFileAccess("A run that writes files is never reused.")
final class NewFiles {
  private static final List<String> BUILD_FILES =
      List.of("pom.xml", "build.gradle", "build.gradle.kts");
  private static final String EXISTS = "it exists already";

  private final LintRequest request;
  private final Predicate<Path> selection;

  /** The folders of the modules of the running build; none for the command. */
  private final List<Path> modules;

  NewFiles(LintRequest request, Predicate<Path> selection) {
    this.request = request;
    this.selection = selection;
    this.modules = request.modules().stream().map(ResolvedModule::folder).toList();
  }

  boolean exists(String path) {
    return Files.exists(locate(path), LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns whether a file or folder lies in a module that the run is for. */
  boolean isSelected(String path) {
    return isSelected(locate(path));
  }

  /** Returns the folder of the module that a file lies in. */
  String moduleFolderOf(String path) {
    Path module = moduleOf(locate(path));
    return Folders.upwardsFrom(path).stream()
        .filter(folder -> locate(folder).equals(module))
        .findFirst()
        .orElse("");
  }

  /** Returns why no source file may be added at a path, if there is a reason. */
  Optional<String> objectionToSource(String path) {
    if (Site.libraryOf(path).isPresent()) {
      return Optional.of("its listener is in a library, so run the command in that project");
    }
    Path file = real(locate(path));
    if (!isSelected(file)) {
      return Optional.of("it would lie outside the modules that this run is for");
    }
    return isOutput(file)
        ? Optional.of("its listener is generated, and the next clean build would delete it")
        : Optional.empty();
  }

  /**
   * Returns why a file that the user has named may not be added, if there is a reason. Any module
   * of the build will do, since applications often keep their migrations in a library.
   */
  Optional<String> objectionToNamed(String path) {
    if (exists(path)) {
      return Optional.of(EXISTS);
    }
    Path file = real(locate(path));
    boolean inBuild =
        modules.isEmpty()
            ? file.startsWith(real(request.root()))
            : isSelected(file) || modules.contains(moduleOf(file));
    return inBuild ? Optional.empty() : Optional.of("it would lie outside this build");
  }

  /** Writes a file with its folders, and throws if it exists. */
  void create(String path, String text) throws IOException {
    if (exists(path)) {
      throw new FileSystemException(path, null, EXISTS);
    }
    AtomicFiles.write(locate(path), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  private Path locate(String path) {
    return FileNames.resolve(request.root(), path).normalize();
  }

  private boolean isSelected(Path file) {
    Path module = moduleOf(file);
    return selection.test(file)
        && (modules.isEmpty() || modules.contains(module) || request.inputs().contains(module))
        && request.inputs().stream()
            .flatMap(input -> Stream.of(input, real(input)))
            .anyMatch(input -> file.startsWith(input) || module.equals(moduleOf(input)))
        && (file.startsWith(request.root()) || file.startsWith(real(request.root())));
  }

  private boolean isOutput(Path file) {
    return Stream.concat(
            request.modules().stream().map(ResolvedModule::output),
            Stream.of("target", "build").map(name -> FileNames.resolve(moduleOf(file), name)))
        .anyMatch(file::startsWith);
  }

  private Path moduleOf(Path file) {
    return upwardsFrom(file)
        .takeWhile(folder -> !folder.equals(request.root()))
        .filter(folder ->
            modules.contains(folder)
                || BUILD_FILES.stream()
                    .anyMatch(name -> Files.exists(FileNames.resolve(folder, name))))
        .findFirst()
        .orElse(request.root());
  }

  /** Returns where a file is or would be, with the links among its folders resolved. */
  private static Path real(Path file) {
    Path existing = upwardsFrom(file).filter(Files::exists).findFirst().orElse(file);
    try {
      return existing.toRealPath().resolve(existing.relativize(file));
    } catch (IOException unreadable) {
      // Writing there fails too, and is reported then.
      return file;
    }
  }

  private static Stream<Path> upwardsFrom(Path file) {
    return Stream.iterate(file, Objects::nonNull, Path::getParent);
  }
}
