package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.Modules;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The analyzed units with their models, before they are linked into one.
 *
 * @param combinations at least one; together they hold each environment of each application
 * @param linker joins some models with the infrastructure, as it does all of them for the run
 * @param launches whether a module has the code that starts an application of a framework
 */
public record UnitModels(
    Modules modules,
    List<Combination> combinations,
    BiFunction<List<KafkaApplication>, List<Deployment>, KafkaApplication> linker,
    Predicate<ApplicationModule> launches) {

  /**
   * The units, each in one of its environments.
   *
   * @param byUnit in folder order. The places in Kotlin code are those of the Java made from it
   */
  public record Combination(
      Map<ApplicationModule, String> environments,
      List<Deployment> deployments,
      Map<AnalysisUnit, KafkaApplication> byUnit) {

    private Stream<KafkaApplication> modelsOf(Set<AnalysisUnit> units) {
      return byUnit.entrySet().stream()
          .filter(each -> units.contains(each.getKey()))
          .map(Map.Entry::getValue);
    }
  }

  /** Returns the units in folder order. */
  public Set<AnalysisUnit> all() {
    return combinations.stream()
        .flatMap(each -> each.byUnit().keySet().stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns the clients that a unit has in any environment. */
  public Stream<Client> clientsOf(AnalysisUnit unit) {
    return combinations.stream()
        .flatMap(each -> Stream.ofNullable(each.byUnit().get(unit)))
        .flatMap(model -> model.clients().stream());
  }

  /**
   * Returns all that these units have in any environment. It is no model to judge, since clients
   * that never run together stand side by side in it.
   */
  public KafkaApplication linked(Set<AnalysisUnit> units) {
    return linker.apply(
        combinations.stream().flatMap(each -> each.modelsOf(units)).toList(),
        combinations.stream().flatMap(each -> each.deployments().stream()).distinct().toList());
  }

  /** Returns the models that the project would have with only these units. */
  public List<DeployedModel> deployed(Set<AnalysisUnit> units) {
    return combinations.stream()
        .map(each ->
            new DeployedModel(
                each.environments(),
                linker.apply(each.modelsOf(units).toList(), each.deployments())))
        .toList();
  }

  /** Returns the units that have a file on their class path. */
  public Stream<AnalysisUnit> reading(String file) {
    ApplicationModule holder = modules.owning(file);
    return all().stream().filter(unit -> unit.classPath().contains(holder));
  }

  /** Returns the applications that a module is deployed in, or the module if it is one. */
  public Stream<ApplicationModule> applicationsWith(ApplicationModule module) {
    return all().stream()
        .filter(unit -> unit.kind() == AnalysisUnit.Kind.APPLICATION)
        .map(AnalysisUnit::main)
        .filter(application -> modules.deployedWith(application).contains(module));
  }

  UnitModels andThen(UnaryOperator<KafkaApplication> step) {
    return new UnitModels(modules, combinations, linker.andThen(step), launches);
  }
}
