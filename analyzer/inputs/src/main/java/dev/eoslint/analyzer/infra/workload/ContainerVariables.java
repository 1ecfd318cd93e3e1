package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects what a manifest sets for a container, in the order in which later settings win. */
public final class ContainerVariables {

  private static final Set<String> JAVA_OPTIONS =
      Set.of("JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JAVA_OPTIONS");

  private final Map<String, Value> variables = new LinkedHashMap<>();

  /** Sets a variable. */
  public void set(String name, Value value) {
    variables.put(name, value);
  }

  /** Sets a variable that may or may not be set. */
  public void setPerhaps(String name, Value value) {
    boolean certain = value.hasPart(Value.PerInstance.class);
    variables.put(
        name, certain ? value : new Value.External(name, Optional.empty(), value.origins()));
  }

  /**
   * Sets a variable to what an entry holds, which may name earlier variables. Options of the
   * virtual machine in it set properties too.
   */
  public void set(String name, ConfigEntry entry, ManifestView view) {
    setFrom(name, entry, view, lookup());
  }

  /** Does the same for an entry of a ConfigMap, which cannot name other variables. */
  public void setAsWritten(String name, ConfigEntry entry, ManifestView view) {
    setFrom(
        name,
        entry.withValue(InstanceVariables.inConfigMap(entry.value())),
        view,
        PropertyLookup.NONE);
  }

  private void setFrom(String name, ConfigEntry entry, ManifestView view, PropertyLookup earlier) {
    if (JAVA_OPTIONS.contains(name)) {
      ConfigEntry options = view.rendered(entry);
      addArguments(options.value(), options.site());
    }
    Value value = view.value(entry, earlier);
    if (view.isCertain(entry) && !value.hasPart(Value.Unknown.class)) {
      variables.put(name, value);
    } else {
      setPerhaps(name, value);
    }
  }

  /** Adds what the entry point and the arguments of a container set, which form one command. */
  public void addCommand(List<ConfigEntry> parts) {
    JavaCommand command = new JavaCommand();
    parts.forEach(
        part -> addArguments(CommandLines.withoutIdleOptions(part.value(), command), part.site()));
  }

  private void addArguments(String commandLine, Site site) {
    for (CommandLines.Assignment assignment : CommandLines.assignments(commandLine)) {
      variables.put(assignment.name(), assigned(assignment, site));
    }
  }

  private Value assigned(CommandLines.Assignment assignment, Site site) {
    if (CommandLines.readsOwnName(assignment.value())) {
      return new Value.PerInstance("host name in " + assignment.name(), List.of(site));
    }
    Value value = Placeholders.resolve(assignment.value(), site, PlaceholderSyntax.SHELL, lookup());
    return !value.hasPart(Value.Unknown.class)
        ? value
        : new Value.External(assignment.name(), Optional.empty(), List.of(site));
  }

  /** Adds a place that passes a variable on. */
  public void seenAt(String name, Site site) {
    variables.computeIfPresent(name, (same, value) -> value.seenAt(site));
  }

  /** Returns whether a variable has been set so far. */
  public boolean isSet(String name) {
    return variables.containsKey(name);
  }

  private PropertyLookup lookup() {
    return name -> Optional.ofNullable(variables.get(name));
  }

  /** Returns what is set, each with one value, the later settings last. */
  public Map<String, List<Value>> toMap() {
    Map<String, List<Value>> map = new LinkedHashMap<>();
    variables.forEach((name, value) -> map.put(name, List.of(value)));
    return map;
  }
}
