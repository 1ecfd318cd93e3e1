package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleDependencies;
import dev.eoslint.analyzer.project.Modules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that the facts of a unit depend on, apart from the content of files and the environment.
 * Whatever else of the {@link Workspace} a dialect comes to use must be added here, or an edit of
 * it goes unnoticed.
 *
 * @param modules the class path, and then the modules whose folders enclose the unit
 * @param claimed what applications have covered of those modules
 * @param demand which of its flows to search
 */
record UnitInputs(
    AnalysisUnit unit,
    List<VisibleModule> modules,
    KafkaVersions versions,
    List<String> activeProfiles,
    ClassPath classPath,
    Claims claimed,
    Demand demand) {

  record VisibleModule(
      ApplicationModule module,
      boolean service,
      ModuleDependencies dependencies,
      boolean packaged) {}

  static UnitInputs of(
      AnalysisUnit unit, Workspace workspace, Map<ApplicationModule, Claims> claims) {
    Modules graph = workspace.modules();
    List<ApplicationModule> visible = unit.visibleIn(graph);
    return new UnitInputs(
        unit,
        visible.stream()
            .map(module ->
                new VisibleModule(
                    module,
                    graph.isService(module),
                    graph.dependenciesOf(module),
                    graph.isPackaged(module)))
            .toList(),
        versionsOf(visible, workspace.versions()),
        workspace.activeProfiles(),
        workspace.classPathOf(unit),
        Claims.union(
            visible.stream().map(module -> claims.getOrDefault(module, Claims.NONE)).toList()),
        workspace
            .demand()
            .within(entry ->
                workspace.files().treeOf(visible).file(entry.file()).isPresent()
                    || entry.library().isPresent()));
  }

  private static KafkaVersions versionsOf(List<ApplicationModule> modules, KafkaVersions all) {
    Map<ApplicationModule, Optional<KafkaVersion>> own = new HashMap<>();
    modules.forEach(module -> own.compute(module, (key, none) -> all.ofModules().get(key)));
    return new KafkaVersions(all.assumed(), own);
  }

  /** Returns whether the facts for these inputs serve {@code other}, which may search less. */
  boolean cover(UnitInputs other) {
    return demand.covers(other.demand)
        && other.equals(
            new UnitInputs(
                unit, modules, versions, activeProfiles, classPath, claimed, other.demand));
  }

  /** Returns the modules whose files the unit can read. */
  List<ApplicationModule> visible() {
    return modules.stream().map(VisibleModule::module).toList();
  }
}
