package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.Modules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The analyzed units with their models, before they are linked into one.
 *
 * @param byUnit in folder order. The places in Kotlin code are those of the Java made from it
 * @param linker joins some models with the infrastructure, as it does all of them for the run
 * @param launches whether a module has the code that starts an application of a framework
 */
public record UnitModels(
    Modules modules,
    Map<AnalysisUnit, KafkaApplication> byUnit,
    Function<List<KafkaApplication>, KafkaApplication> linker,
    Predicate<ApplicationModule> launches) {

  /** Returns the model that the project would have with only these units. */
  public KafkaApplication linked(Set<AnalysisUnit> units) {
    return linker.apply(
        byUnit.entrySet().stream()
            .filter(each -> units.contains(each.getKey()))
            .map(Map.Entry::getValue)
            .toList());
  }

  /** Returns the units that have a file on their class path. */
  public Stream<AnalysisUnit> reading(String file) {
    ApplicationModule holder = modules.owning(file);
    return byUnit.keySet().stream().filter(unit -> unit.classPath().contains(holder));
  }

  /** Returns the applications that a module is deployed in, or the module if it is one. */
  public Stream<ApplicationModule> applicationsWith(ApplicationModule module) {
    return byUnit.keySet().stream()
        .filter(unit -> unit.kind() == AnalysisUnit.Kind.APPLICATION)
        .map(AnalysisUnit::main)
        .filter(application -> modules.deployedWith(application).contains(module));
  }

  UnitModels andThen(UnaryOperator<KafkaApplication> step) {
    return new UnitModels(modules, byUnit, linker.andThen(step), launches);
  }
}
