package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which files of an application and its dependencies it sees at run time. */
final class ClassPathResources {
  private static final String FOLDER = "/resources/";
  private static final String IN_JAR = ".jar!/";

  private ClassPathResources() {}

  /**
   * Returns the packaged files of the dependencies, then all files of the application. A resource
   * hides those of the same name further along the class path.
   */
  static List<SourceFile> visible(
      AnalysisUnit unit, ModuleFiles files, Predicate<SourceFile> wanted) {
    List<SourceFile> own = ownFiles(unit, files).filter(wanted).toList();
    Set<String> taken = new HashSet<>();
    own.forEach(file -> resourceName(file).ifPresent(taken::add));
    List<SourceFile> visible = new ArrayList<>();
    for (SourceFile file : inClassPathOrder(unit, files).filter(wanted).toList()) {
      Optional<String> name = resourceName(file);
      if (name.isPresent() && taken.add(name.get())) {
        visible.add(file);
      }
    }
    visible.addAll(own);
    return visible;
  }

  /** Returns the same where resources of one name are merged, those further along first. */
  static List<SourceFile> merged(
      AnalysisUnit unit, ModuleFiles files, Predicate<SourceFile> wanted) {
    List<SourceFile> own = ownFiles(unit, files).filter(wanted).toList();
    List<SourceFile> merged =
        new ArrayList<>(
            inClassPathOrder(unit, files)
                .filter(wanted)
                .filter(file -> resourceName(file).isPresent() && !own.contains(file))
                .toList());
    Collections.reverse(merged);
    merged.addAll(own);
    return merged;
  }

  /** Returns the first resource of this name on the class path. */
  static Optional<SourceFile> named(String name, AnalysisUnit unit, ModuleFiles files) {
    return inClassPathOrder(unit, files)
        .filter(file ->
            !file.test()
                && resourceName(file)
                    .filter(FileKind.withLowerCaseExtension(name)::equals)
                    .isPresent())
        .findFirst();
  }

  private static Stream<SourceFile> ownFiles(AnalysisUnit unit, ModuleFiles files) {
    return files.of(List.of(unit.main())).filter(file -> !file.isInLibrary());
  }

  private static Stream<SourceFile> inClassPathOrder(AnalysisUnit unit, ModuleFiles files) {
    return Stream.concat(
        files.of(unit.classPath()).filter(file -> !file.isInLibrary()),
        files.of(List.of(unit.main())).filter(SourceFile::isInLibrary));
  }

  static Optional<String> resourceName(SourceFile file) {
    String root = file.isInLibrary() ? IN_JAR : FOLDER;
    int folder = file.path().lastIndexOf(root);
    return folder < 0
        ? Optional.empty()
        : Optional.of(file.path().substring(folder + root.length()));
  }
}
