package dev.eoslint.analyzer.dialect.spi;

import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleDependencies;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.receiver.KeyReceivers;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.symbols.JavaProject;

/**
 * What a dialect sees of the module under analysis.
 *
 * @param unit the module and those that are analysed with it
 * @param project the sources on the module's class path
 * @param configurations the configuration that the module finds at run time
 * @param modules the module graph
 * @param constants the constants that name Kafka's settings
 * @param keys the settings that each release of Kafka knows
 * @param versions the releases of Kafka that the modules are built with
 * @param classPath the jars that the application runs with; what is read of them is in {@code
 *     project}
 * @param demand which flows to search
 * @param progress can cancel the search
 * @param facts collects what the dialects find
 * @param receivers the endpoints of all modules, for requests with a key
 */
public record ModuleContext(
    AnalysisUnit unit,
    JavaProject project,
    Configurations configurations,
    Modules modules,
    ConfigConstants constants,
    ConfigKeys keys,
    KafkaVersions versions,
    ClassPath classPath,
    Demand demand,
    Progress progress,
    FactCollector facts,
    KeyReceivers receivers) {

  /** Returns this context with another view of the configuration. */
  public ModuleContext with(Configurations other) {
    return new ModuleContext(
        unit, project, other, modules, constants, keys, versions, classPath, demand, progress,
        facts, receivers);
  }

  /** Returns the dependencies of the module under analysis. */
  public ModuleDependencies dependencies() {
    return modules.dependenciesOf(unit.main());
  }

  /** Returns whether a place is in a module that the application of this unit only depends on. */
  public boolean isInLibraryModule(Site place) {
    return !modules.owning(place.file()).equals(unit.main());
  }
}
