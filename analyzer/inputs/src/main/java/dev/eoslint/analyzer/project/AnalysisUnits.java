package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.model.ApplicationModule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Partitions the module graph into {@link AnalysisUnit}s. */
public final class AnalysisUnits {
  private final Modules modules;
  private final Set<ApplicationModule> applications = new LinkedHashSet<>();
  private final Map<ApplicationModule, List<ApplicationModule>> users = new HashMap<>();

  private AnalysisUnits(Modules modules) {
    this.modules = modules;
  }

  /** Returns the units, in folder order. Each module is a member of exactly one. */
  public static List<AnalysisUnit> of(Modules modules) {
    AnalysisUnits units = new AnalysisUnits(modules);
    modules.applications().forEach(units::addApplication);
    // No application reaches a dependency cycle that nothing else depends on.
    modules.withSources().stream()
        .filter(module -> !units.applications.contains(module))
        .filter(module -> !units.users.containsKey(module) || modules.isService(module))
        .toList()
        .forEach(units::addApplication);
    return units.partition();
  }

  private void addApplication(ApplicationModule application) {
    applications.add(application);
    modules
        .partsOf(application)
        .forEach(part -> users.computeIfAbsent(part, _ -> new ArrayList<>()).add(application));
  }

  private List<AnalysisUnit> partition() {
    Map<List<ApplicationModule>, List<ApplicationModule>> byUsers = new LinkedHashMap<>();
    applications.forEach(
        application -> byUsers.put(List.of(application), new ArrayList<>(List.of(application))));
    List<AnalysisUnit> units = new ArrayList<>();
    for (ApplicationModule module : modules.all()) {
      List<ApplicationModule> using = users.get(module);
      if (using == null) {
        units.add(
            new AnalysisUnit(AnalysisUnit.Kind.CONFIGURATION, List.of(module), List.of(module)));
      } else if (!applications.contains(module)) {
        byUsers.computeIfAbsent(using, _ -> new ArrayList<>()).add(module);
      }
    }
    byUsers.forEach((using, members) -> units.add(unit(using, members)));
    units.sort(Comparator.comparing(unit -> unit.main().root()));
    return List.copyOf(units);
  }

  /** A shared library can count on what all of its users bring. */
  private AnalysisUnit unit(List<ApplicationModule> using, List<ApplicationModule> members) {
    Set<ApplicationModule> classPath = new LinkedHashSet<>(modules.partsOf(using.get(0)));
    using.forEach(application -> classPath.retainAll(modules.partsOf(application)));
    return new AnalysisUnit(
        using.size() == 1 ? AnalysisUnit.Kind.APPLICATION : AnalysisUnit.Kind.SHARED_LIBRARY,
        List.copyOf(members),
        List.copyOf(classPath));
  }
}
