package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.AnalysisUnits;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.Workers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Analyses units in parallel. The result does not depend on the number of threads. */
final class Scheduler {
  private final Workspace workspace;
  private final Progress progress;
  private final Map<AnalysisUnit, UnitFacts> analysed = new HashMap<>();
  private final Set<String> claimed = new HashSet<>();

  Scheduler(Workspace workspace, Progress progress) {
    this.workspace = workspace;
    this.progress = progress;
  }

  /**
   * Returns, in folder order, the facts of the units that findings in {@code reported} can depend
   * on.
   */
  List<UnitFacts> factsFor(List<SourceFile> reported) {
    List<AnalysisUnit> units =
        AnalysisUnits.of(workspace.modules(), this::launches).stream()
            .filter(unit -> workspace.files().of(unit.classPath()).anyMatch(SourceFile::matters))
            .toList();
    UnitSelection selection = new UnitSelection(workspace, units);
    analyse(selection.reading(reported));
    if (analysed.size() < units.size()) {
      analyse(selection.connectedTo(analysed));
    }
    return units.stream().map(analysed::get).filter(Objects::nonNull).toList();
  }

  /** Applications go first: they give shared code and files the context that these lack alone. */
  private void analyse(List<AnalysisUnit> units) {
    List<AnalysisUnit> applications =
        units.stream().filter(unit -> unit.kind() == AnalysisUnit.Kind.APPLICATION).toList();
    inParallel(applications, Set.of());
    applications.stream()
        .map(analysed::get)
        .filter(Objects::nonNull)
        .forEach(facts -> claimed.addAll(facts.claimed()));
    inParallel(units, Set.copyOf(claimed));
  }

  private void inParallel(List<AnalysisUnit> units, Set<String> covered) {
    List<AnalysisUnit> open = units.stream().filter(unit -> !analysed.containsKey(unit)).toList();
    progress.modulesScheduled(open.size());
    Workers.map(open, 1, unit -> Map.entry(unit, run(unit, covered)))
        .forEach(result -> analysed.put(result.getKey(), result.getValue()));
  }

  private UnitFacts run(AnalysisUnit unit, Set<String> covered) {
    UnitFacts facts = new UnitAnalysis(unit, workspace, covered).run();
    progress.moduleAnalyzed();
    return facts;
  }

  private boolean launches(ApplicationModule module) {
    SourceTree files = workspace.files().treeOf(List.of(module));
    return workspace.dialects().stream().anyMatch(dialect -> dialect.launches(files));
  }
}
