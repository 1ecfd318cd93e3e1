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
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Collects what a manifest sets for a container, in the order in which later settings win. */
public final class ContainerVariables {

  private static final Set<String> JAVA_OPTIONS =
      Set.of("JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JAVA_OPTIONS");

  private static final Pattern EVAL = Pattern.compile("\\beval\\s");

  private final Map<String, Value> variables = new LinkedHashMap<>();
  private final Map<String, ConfigEntry> options = new LinkedHashMap<>();
  private final PropertyLookup ofContainer = name -> Optional.ofNullable(variables.get(name));

  /** What the platform fills in. */
  private final PropertyLookup ofPlatform;

  private ContainerVariables(boolean seesEarlier) {
    ofPlatform = seesEarlier ? ofContainer : PropertyLookup.NONE;
  }

  /** Returns those of a pod's container, in which Kubernetes fills in the earlier ones. */
  public static ContainerVariables ofPod() {
    return new ContainerVariables(/* seesEarlier= */ true);
  }

  /** Returns those of a Compose service, which cannot name each other. */
  public static ContainerVariables ofCompose() {
    return new ContainerVariables(/* seesEarlier= */ false);
  }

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

  /** Sets a variable to what an entry holds, with what the platform fills in. */
  public void set(String name, ConfigEntry entry, ManifestView view) {
    setFrom(name, entry, view, ofPlatform);
  }

  /** Sets a variable and its options to an entry of a ConfigMap, in which nothing is filled in. */
  public void setAsWritten(String name, ConfigEntry entry, ManifestView view) {
    addOptions(
        name,
        () -> {
          ConfigEntry rendered = view.rendered(entry);
          return rendered.withValue(InstanceVariables.inPodCommand(rendered.value(), any -> true));
        });
    setFrom(
        name, entry.withValue(Placeholders.outsideOfPod(entry.value())), view, PropertyLookup.NONE);
  }

  private void setFrom(String name, ConfigEntry entry, ManifestView view, PropertyLookup earlier) {
    Value value = view.value(entry, earlier);
    if (view.isCertain(entry) && !value.hasPart(Value.Unknown.class)) {
      variables.put(name, value);
    } else {
      setPerhaps(name, value);
    }
  }

  /**
   * Adds the properties that a variable sets, if it holds options of the virtual machine. A shell
   * that passes them on does not expand what is in them.
   *
   * @param text its value, with {@code $$} for each dollar sign that the platform passes on
   */
  public void addOptions(String name, Supplier<ConfigEntry> text) {
    if (JAVA_OPTIONS.contains(name)) {
      ConfigEntry entry = text.get();
      options.put(name, entry);
      addAssignments(entry, /* byShell= */ false);
    }
  }

  /**
   * Adds what the entry point and the arguments of a container set, which form one command.
   *
   * @param arguments each with {@code $$} for a dollar sign that the platform passes on
   */
  public void addCommand(List<ConfigEntry> arguments) {
    JavaCommand command = new JavaCommand();
    for (ConfigEntry argument : arguments) {
      boolean isScript = CommandLines.isScript(argument.value());
      options.forEach((name, entry) -> {
        if (isScript && becomesCode(name, argument.value())) {
          addAssignments(entry, /* byShell= */ true);
        }
      });
      addAssignments(
          argument.withValue(CommandLines.withoutIdleOptions(argument.value(), command)), isScript);
    }
  }

  /** Returns whether Kubernetes or an {@code eval} makes a variable's value a part of a script. */
  private static boolean becomesCode(String name, String script) {
    return script.contains("$(" + name + ")")
        || (script.contains(name) && EVAL.matcher(script).find());
  }

  private void addAssignments(ConfigEntry commandLine, boolean byShell) {
    Site site = commandLine.site();
    for (CommandLines.Assignment assignment : CommandLines.assignments(commandLine.value())) {
      Value value =
          byShell
              ? Expansion.byShell(passedOn(assignment.word(), site), site, ofContainer)
              : passedOn(assignment.value(), site);
      if (value.hasPart(Value.Unknown.class)) {
        setPerhaps(assignment.name(), value);
      } else {
        set(assignment.name(), value);
      }
    }
  }

  private Value passedOn(String text, Site site) {
    return Placeholders.resolve(text, site, PlaceholderSyntax.SHELL, ofPlatform);
  }

  /** Adds a place that passes a variable on. */
  public void seenAt(String name, Site site) {
    variables.computeIfPresent(name, (same, value) -> value.seenAt(site));
  }

  /** Returns whether a variable has been set so far. */
  public boolean isSet(String name) {
    return variables.containsKey(name);
  }

  /** Returns what is set, each with one value, the later settings last. */
  public Map<String, List<Value>> toMap() {
    Map<String, List<Value>> map = new LinkedHashMap<>();
    variables.forEach((name, value) -> map.put(name, List.of(value)));
    return map;
  }
}
