package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.infra.deployment.DeploymentEnvironment;
import dev.eoslint.analyzer.infra.deployment.Environment;
import dev.eoslint.analyzer.infra.deployment.SkippedEnvironments;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.project.AnalysisUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Bounds the analyses of each application. An environment that differs from an earlier one in
 * nothing that the application reads shares its analysis, and so costs none.
 */
final class EnvironmentBudget {
  private static final int MOST_ANALYSES = 16;

  private final DeploymentEnvironment first;
  private final Map<AnalysisUnit, Set<UnitFacts>> analyses = new LinkedHashMap<>();
  private final Map<AnalysisUnit, List<Environment>> refused = new LinkedHashMap<>();

  /** Creates a budget. The environments of {@code first} replace those that exceed it. */
  EnvironmentBudget(DeploymentEnvironment first) {
    this.first = first;
  }

  /** Counts each new analysis of an application toward its limit. A reused one is free. */
  void charge(Map<AnalysisUnit, UnitFacts> units) {
    units.forEach((unit, facts) -> {
      if (unit.kind() == AnalysisUnit.Kind.APPLICATION) {
        analyses
            .computeIfAbsent(unit, any -> Collections.newSetFromMap(new IdentityHashMap<>()))
            .add(facts);
      }
    });
  }

  /**
   * Returns a combination without the environments that would need an analysis too many; nothing if
   * that leaves no more than the first combination has.
   */
  Optional<DeploymentEnvironment> admit(
      DeploymentEnvironment wanted, Predicate<AnalysisUnit> isAnalyzed) {
    List<ApplicationModule> modules = new ArrayList<>();
    analyses.forEach((unit, done) -> {
      Environment own = wanted.of(unit.main());
      if (done.size() >= MOST_ANALYSES
          && !own.equals(first.of(unit.main()))
          && !isAnalyzed.test(unit)) {
        refused.computeIfAbsent(unit, any -> new ArrayList<>()).add(own);
        modules.addAll(unit.members());
      }
    });
    return Optional.of(wanted.with(modules, first))
        .filter(rest -> modules.isEmpty() || !rest.equals(first));
  }

  /** Returns one gap for each application with refused environments, at the first of those. */
  Stream<CoverageGap> gaps() {
    return refused.values().stream()
        .map(all -> new SkippedEnvironments(all.get(0).name(), all.get(0).source(), all.size()))
        .map(skipped -> skipped.gap(MOST_ANALYSES, " with different settings"));
  }
}
