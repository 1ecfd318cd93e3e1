package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.infra.deployment.DeploymentEnvironment;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts of the units, with the libraries that they were found to need.
 *
 * @param combinations those combinations of environments that are within the budget
 * @param units for each of them. A unit whose settings are equal in several has the same facts in
 *     them
 * @param withLibraries the sources and the files of those libraries
 * @param gaps the jars that could not be read, and the environments that were left out
 */
record AnalyzedUnits(
    List<DeploymentEnvironment> combinations,
    List<Map<AnalysisUnit, UnitFacts>> units,
    SourceTree withLibraries,
    List<CoverageGap> gaps) {
  /** An SDK, the client that it wraps, and what that one uses. */
  private static final int MAX_ROUNDS = 3;

  /**
   * Only the analysis shows which libraries get records, so it runs again when it has found some.
   *
   * @param others the combinations after that of {@code workspace}
   */
  static AnalyzedUnits of(
      Workspace workspace,
      List<DeploymentEnvironment> others,
      SourceTree sources,
      List<SourceFile> reported,
      ReadOptions options) {

    try (LibraryReading jars =
        new LibraryReading(
            options.classPaths(),
            options.cache().jars,
            sources,
            workspace.modules(),
            workspace.files(),
            reported)) {
      Iterator<UnitCache> caches =
          Stream.iterate(options.cache().units, UnitCache::nextRound).iterator();
      Map<AnalysisUnit, UnitFacts> units = withinBudget(workspace, jars, reported, caches);
      for (int round = 0; round < MAX_ROUNDS && jars.addRecipients(units.values()); round++) {
        Map<AnalysisUnit, UnitFacts> deeper = withinBudget(workspace, jars, reported, caches);
        // A library that uses up the budget would hide the application's own code after it.
        if (exhausted(deeper) > exhausted(units)) {
          break;
        }
        units = deeper;
      }
      List<Map<AnalysisUnit, UnitFacts>> all = new ArrayList<>(List.of(units));
      List<DeploymentEnvironment> admitted = new ArrayList<>(List.of(workspace.environment()));
      EnvironmentBudget budget = new EnvironmentBudget(workspace.environment());
      budget.charge(units);
      // Each cache also answers from all before it, so a fresh one knows every analysis so far.
      UnitCache latest = caches.next();
      for (DeploymentEnvironment wanted : others) {
        UnitCache known = latest;
        Optional<DeploymentEnvironment> next =
            budget.admit(wanted, unit -> scheduler(workspace.in(wanted), jars, known).knows(unit));
        if (next.isPresent()) {
          Map<AnalysisUnit, UnitFacts> facts =
              withinBudget(workspace.in(next.get()), jars, reported, caches);
          budget.charge(facts);
          admitted.add(next.get());
          all.add(facts);
          latest = caches.next();
        }
      }
      return new AnalyzedUnits(
          admitted, all, jars.tree(), Stream.concat(jars.gaps().stream(), budget.gaps()).toList());
    }
  }

  Map<AnalysisUnit, KafkaApplication> modelsIn(int combination) {
    Map<AnalysisUnit, KafkaApplication> models = new LinkedHashMap<>();
    units.get(combination).forEach((unit, facts) -> models.put(unit, facts.model()));
    return models;
  }

  private static Map<AnalysisUnit, UnitFacts> withinBudget(
      Workspace workspace,
      LibraryReading jars,
      List<SourceFile> reported,
      Iterator<UnitCache> caches) {
    Map<AnalysisUnit, UnitFacts> units;
    do {
      units = scheduler(workspace, jars, caches.next()).factsFor(reported);
    } while (jars.dropOverruns(units.values()));
    return units;
  }

  private static Scheduler scheduler(Workspace workspace, LibraryReading jars, UnitCache cache) {
    return new Scheduler(jars.classPaths().isEmpty() ? workspace : workspace.with(jars), cache);
  }

  private static long exhausted(Map<AnalysisUnit, UnitFacts> units) {
    return units.values().stream()
        .flatMap(unit -> unit.gaps().stream())
        .filter(gap ->
            gap.kind() == CoverageGap.Kind.BUDGET_EXHAUSTED && gap.site().library().isEmpty())
        .count();
  }
}
