package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.infra.deployment.DeploymentEnvironment;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.receiver.KeyReceivers;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What all units of a tree share. Safe to read from several threads. */
record Workspace(
    Modules modules,
    ModuleFiles files,
    ConfigurationFiles configuration,
    DeploymentEnvironment environment,
    List<String> activeProfiles,
    KafkaVersions versions,
    KnownLibraries libraries,
    List<Dialect> dialects,
    Progress progress,
    Map<ApplicationModule, ClassPath> classPaths,
    Optional<Path> builtIn,
    Demand demand,
    KeyReceivers receivers) {

  /** Returns the folders in which the build of a unit has run; none if its output is not read. */
  List<Path> builtModulesOf(AnalysisUnit unit) {
    return builtIn.stream()
        .flatMap(
            root -> unit.classPath().stream().map(module -> FileNames.resolve(root, module.root())))
        .toList();
  }

  ClassPath classPathOf(AnalysisUnit unit) {
    return classPaths.getOrDefault(unit.main(), ClassPath.UNKNOWN);
  }

  /** Returns this workspace with the files that have been chosen from the applications' jars. */
  Workspace with(LibraryReading jars) {
    return new Workspace(
        modules,
        new ModuleFiles(jars.tree(), modules),
        configuration.readingFrom(jars.tree()),
        environment,
        activeProfiles,
        versions,
        libraries,
        dialects,
        progress,
        jars.classPaths(),
        builtIn,
        demand,
        receivers);
  }

  Workspace in(DeploymentEnvironment other) {
    return new Workspace(
        modules,
        files,
        configuration,
        other,
        activeProfiles,
        versions,
        libraries,
        dialects,
        progress,
        classPaths,
        builtIn,
        demand,
        receivers);
  }

  Workspace telling(Progress listener) {
    return new Workspace(
        modules,
        files,
        configuration,
        environment,
        activeProfiles,
        versions,
        libraries,
        dialects,
        listener,
        classPaths,
        builtIn,
        demand,
        receivers);
  }
}
