package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.VariableReads;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Answers what the analysis of one unit asks about its environment, and remembers the questions.
 * The analysis holds for every environment that gives the same answers. Thread-safe.
 */
public final class AskedEnvironment {
  private final DeploymentEnvironment environment;
  private final VariableReads reads = new VariableReads();
  private final Map<List<Object>, Predicate<DeploymentEnvironment>> conditions =
      new ConcurrentHashMap<>();

  public AskedEnvironment(DeploymentEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Returns whether {@code other} gives the same answers so far.
   *
   * @param modules those whose variables the unit can see
   */
  public boolean agreesWith(DeploymentEnvironment other, List<ApplicationModule> modules) {
    return environment.attachedSources().equals(other.attachedSources())
        && modules.stream()
            .allMatch(module ->
                activation(module) == other.of(module).activation()
                    && attachedTo(module).equals(other.attachedTo(module))
                    && reads.findTheSameIn(environment.variables(module), other.variables(module)))
        && conditions.values().stream()
            .allMatch(each -> each.test(environment) == each.test(other));
  }

  /** Returns how far the environment of a module shows its profiles. */
  public ProfileActivation activation(ApplicationModule module) {
    return environment.of(module).activation();
  }

  /** Returns the files that a module gets, from the lowest to the highest precedence. */
  public List<AttachedFile> attachedTo(ApplicationModule module) {
    return environment.attachedTo(module);
  }

  /** Returns whether a file holds what any environment attaches. */
  public boolean isAttachedAnywhere(String file) {
    return environment.attachedSources().contains(file);
  }

  /** Returns a variable of a module, if a file sets it. */
  public Optional<Value> variable(ApplicationModule module, String name) {
    reads.addName(name);
    return environment.variable(module, name);
  }

  /**
   * Returns what {@code reader} makes of a module's variables. It must note each of its searches.
   */
  public <T> T read(
      ApplicationModule module, BiFunction<Map<String, Value>, VariableReads, T> reader) {
    return reader.apply(environment.variables(module), reads);
  }

  /** Returns all variables of a module, which then all count as read. */
  public Map<String, Value> allVariables(ApplicationModule module) {
    reads.addAll();
    return environment.variables(module);
  }

  /** Returns whether a file sets a variable of this name, but only for other environments. */
  public boolean setsOnlyElsewhere(ApplicationModule module, String file, Pattern name) {
    return ask(
        List.of(module, file, name.pattern()),
        any ->
            any.of(module).unset().entrySet().stream()
                .anyMatch(each ->
                    each.getValue().contains(file) && name.matcher(each.getKey()).matches()));
  }

  /** Returns whether a file is attached to some environment, and gives nothing to this one. */
  public boolean isAttachedOnlyElsewhere(ApplicationModule module, String file) {
    return isAttachedAnywhere(file)
        && activation(module) != ProfileActivation.OPEN
        && ask(List.of(module, file), any -> any.of(module).sources().noneMatch(file::equals));
  }

  /** Returns whether Compose runs a module in production. */
  public boolean runsInCompose(ApplicationModule module) {
    return ask(List.of(module), any -> any.of(module).inCompose());
  }

  private boolean ask(List<Object> question, Predicate<DeploymentEnvironment> condition) {
    conditions.putIfAbsent(question, condition);
    return condition.test(environment);
  }
}
