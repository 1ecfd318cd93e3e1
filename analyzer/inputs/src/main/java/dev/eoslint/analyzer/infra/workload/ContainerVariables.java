package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects what a manifest sets for a container, in the order in which later settings win. */
public final class ContainerVariables {

  private static final List<String> JAVA_OPTIONS =
      Stream.of(
              JavaCommand.OPTIONS_OF_JVM,
              JavaCommand.OPTIONS_OF_SCRIPTS,
              List.of(JavaCommand.LAST_OPTIONS))
          .flatMap(List::stream)
          .toList();
  private static final Pattern EVAL = Pattern.compile("\\beval\\s");

  private final Map<String, Value> variables = new LinkedHashMap<>();
  private final Map<String, ConfigEntry> options = new LinkedHashMap<>();
  private final Map<String, Set<Carrier>> carriers = new HashMap<>();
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
   * Notes a variable if it holds options of the virtual machine. The command decides whether they
   * count.
   *
   * @param text its value, with {@code $$} for each dollar sign that the platform passes on
   */
  public void addOptions(String name, Supplier<ConfigEntry> text) {
    if (JAVA_OPTIONS.contains(name)) {
      options.put(name, text.get());
    }
  }

  /**
   * Adds the options in variables, and then what the entry point and the arguments of the container
   * set, which form one command. A shell that passes options on does not expand what is in them.
   *
   * @param arguments each with {@code $$} for a dollar sign that the platform passes on
   */
  public void addCommand(List<ConfigEntry> arguments) {
    List<String> words =
        arguments.stream().map(ConfigEntry::value).flatMap(CommandLines::words).toList();
    for (String name : JAVA_OPTIONS) {
      ConfigEntry entry = options.get(name);
      if (entry != null
          && (!JavaCommand.OPTIONS_OF_SCRIPTS.contains(name)
              || JavaCommand.passesOn(name, words))) {
        boolean byShell =
            arguments.stream()
                .map(ConfigEntry::value)
                .anyMatch(each -> CommandLines.isScript(each) && becomesCode(name, each));
        addAssignments(entry, byShell, _ -> new Carrier.Variable(name));
      }
    }
    JavaCommand command = new JavaCommand();
    IntStream.range(0, arguments.size())
        .filter(index -> isUsed(index, arguments))
        .forEach(index -> {
          ConfigEntry argument = arguments.get(index);
          addAssignments(
              argument.withValue(CommandLines.withoutIdleOptions(argument.value(), command)),
              CommandLines.isScript(argument.value()),
              assignment -> new Carrier.Argument(index, assignment.isJvmOption()));
        });
  }

  /** Returns false for an argument after the script of a shell, unless that script uses it. */
  private static boolean isUsed(int index, List<ConfigEntry> arguments) {
    return IntStream.range(1, index)
        .filter(script -> CommandLines.announcesScript(arguments.get(script - 1).value()))
        .filter(script -> CommandLines.isScript(arguments.get(script).value()))
        .limit(1)
        .allMatch(script ->
            CommandLines.usesParameter(arguments.get(script).value(), index - script - 1));
  }

  /** Returns whether Kubernetes or an {@code eval} makes a variable's value a part of a script. */
  private static boolean becomesCode(String name, String script) {
    return script.contains("$(" + name + ")")
        || (script.contains(name) && EVAL.matcher(script).find());
  }

  private void addAssignments(
      ConfigEntry commandLine,
      boolean byShell,
      Function<CommandLines.Assignment, Carrier> carrier) {
    Site site = commandLine.site();
    for (CommandLines.Assignment assignment : CommandLines.assignments(commandLine.value())) {
      Value value =
          byShell
              ? Expansion.byShell(passedOn(assignment.word(), site), site, ofContainer)
              : passedOn(assignment.value(), site);
      carriers
          .computeIfAbsent(
              assignment.name(),
              name -> new HashSet<>(isSet(name) ? Set.of(new Carrier.Variable(name)) : Set.of()))
          .add(carrier.apply(assignment));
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

  /** Returns what carries each property that options or arguments set. */
  public Map<String, Set<Carrier>> carriers() {
    return Map.copyOf(carriers);
  }

  /** Returns what is set, each with one value, the later settings last. */
  public Map<String, List<Value>> toMap() {
    Map<String, List<Value>> map = new LinkedHashMap<>();
    variables.forEach((name, value) -> map.put(name, List.of(value)));
    return map;
  }
}
