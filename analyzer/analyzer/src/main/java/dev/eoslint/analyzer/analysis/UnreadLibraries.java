package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.library.LikelyArtifacts;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Tells whether a file is part of an application whose in-house libraries or starters the run has
 * not read. A run with their jars may then report more in that file.
 */
final class UnreadLibraries implements Predicate<String> {

  private final SourceTree sources;
  private final Modules modules;
  private final ClassPaths classPaths;
  private final Map<ApplicationModule, Boolean> lacking = new ConcurrentHashMap<>();

  UnreadLibraries(SourceTree sources, Modules modules, ClassPaths classPaths) {
    this.sources = sources;
    this.modules = modules;
    this.classPaths = classPaths;
  }

  @Override
  public boolean test(String file) {
    ApplicationModule owner = modules.owning(file);
    return modules.applications().stream()
        .filter(application -> modules.partsOf(application).contains(owner))
        .anyMatch(application -> lacking.computeIfAbsent(application, this::lacksJars));
  }

  private boolean lacksJars(ApplicationModule application) {
    Set<ApplicationModule> parts = modules.partsOf(application);
    if (classPaths.covers(parts)) {
      return false;
    }
    List<String> ownCode =
        sources.files().stream()
            .filter(
                file -> file.kind() == FileKind.JAVA && parts.contains(modules.owning(file.path())))
            .map(SourceFile::path)
            .toList();
    return LikelyArtifacts.outside(parts, modules.dependenciesOf(application).artifacts())
        .mayAddFindingsTo(ownCode);
  }
}
