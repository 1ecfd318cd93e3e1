package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.engine.jdk.ResourceFiles;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the file that code loads its settings from. The working directory is not known, so the end
 * of a path decides.
 */
record NamedProperties(AnalysisUnit unit, Modules modules, ModuleFiles files, Set<FileKind> kinds) {
  private static final Pattern START = Pattern.compile("^(?:classpath\\*?:|file:)?(?:\\.{0,2}/)*+");

  /** Returns the files that code in {@code fromFile} can mean equally well by {@code written}. */
  List<SourceFile> meantBy(String written, String fromFile) {
    Optional<String> name =
        Folders.resolve("", START.matcher(written.replace('\\', '/')).replaceFirst(""))
            .map(FileKind::withLowerCaseExtension);
    if (name.isEmpty()) {
      return List.of();
    }
    boolean isResource = written.startsWith(ResourceFiles.CLASS_PATH);
    ApplicationModule own = modules.owning(fromFile);
    if (!isResource && written.startsWith("..")) {
      // The path leaves the module, whose own file of that name it does not mean.
      Optional<String> path = Folders.resolve(own.root(), written);
      return endingIn(name.get(), unit.visibleIn(modules)).stream()
          .filter(file -> path.equals(Optional.of(file.path())))
          .toList();
    }
    List<SourceFile> found =
        Stream.of(List.of(own), unit.classPath(), modules.enclosing(unit.main()))
            .map(scope -> endingIn(name.get(), scope))
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse(List.of());
    List<SourceFile> exact =
        found.stream()
            .filter(file ->
                name.equals(
                    isResource
                        ? ClassPathResources.resourceName(file)
                        : Optional.of(
                            Folders.inside(modules.owning(file.path()).root(), file.path()))))
            .toList();
    return exact.isEmpty() ? found : exact;
  }

  private List<SourceFile> endingIn(String name, List<ApplicationModule> scope) {
    Predicate<String> fits =
        name.contains("*") ? wildcards("/" + name) : path -> path.endsWith("/" + name);
    return files
        .of(scope)
        .filter(file -> kinds.contains(file.kind()))
        .filter(file -> fits.test(FileKind.withLowerCaseExtension("/" + file.path())))
        .toList();
  }

  private static Predicate<String> wildcards(String end) {
    return Pattern.compile(
            Stream.of(end.split("\\*+", 4))
                .map(Pattern::quote)
                .collect(Collectors.joining("[^/]*", "", "$")))
        .asPredicate();
  }
}
