package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.AnalysisUnits;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Analyses units in parallel. The result does not depend on the number of threads. */
final class Scheduler {
  private final Workspace workspace;

  Scheduler(Workspace workspace) {
    this.workspace = workspace;
  }

  /** Returns the facts of the units with anything about Kafka on their class path. */
  List<UnitFacts> analyse() {
    Map<Boolean, List<AnalysisUnit>> byPhase =
        AnalysisUnits.of(workspace.modules(), this::launches).stream()
            .filter(unit -> workspace.files().of(unit.classPath()).anyMatch(SourceFile::matters))
            .collect(
                Collectors.partitioningBy(unit -> unit.kind() == AnalysisUnit.Kind.APPLICATION));
    // Applications go first: they give shared code and files the context that these lack alone.
    List<UnitFacts> facts =
        new ArrayList<>(analyse(byPhase.getOrDefault(true, List.of()), Set.of()));
    Set<String> claimed =
        facts.stream().flatMap(each -> each.claimed().stream()).collect(Collectors.toSet());
    facts.addAll(analyse(byPhase.getOrDefault(false, List.of()), claimed));
    return facts;
  }

  private List<UnitFacts> analyse(List<AnalysisUnit> units, Set<String> claimed) {
    return Workers.map(units, 1, unit -> new UnitAnalysis(unit, workspace, claimed).run());
  }

  private boolean launches(ApplicationModule module) {
    SourceTree files = workspace.files().treeOf(List.of(module));
    return workspace.dialects().stream().anyMatch(dialect -> dialect.launches(files));
  }
}
