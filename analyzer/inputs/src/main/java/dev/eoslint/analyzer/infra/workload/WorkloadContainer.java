package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.model.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A container of a workload.
 *
 * @param name its name in the manifest, empty if it has none
 * @param image the image that it runs, as far as the files tell
 * @param tag the tag of the image, as far as the files tell
 * @param variables what the manifest sets for it: environment variables, and properties with dots
 *     that its command line sets. A variable has several values when several files set it
 * @param replaced how much of its image's command it replaces
 * @param carriers what carries each of its properties that options or arguments set
 * @param files what its volumes hold
 * @param workingFolder the one that the manifest gives it in place of its image's
 */
public record WorkloadContainer(
    String name,
    Optional<ImageName> image,
    Optional<String> tag,
    Map<String, List<Value>> variables,
    Replaced replaced,
    Map<String, Set<Carrier>> carriers,
    List<MountedFile> files,
    Optional<String> workingFolder) {

  /** The parts of an image's command. To replace the entry point drops the arguments too. */
  public enum Replaced {
    NOTHING,
    ARGUMENTS,
    ENTRYPOINT;

    /** Returns what a container replaces in a manifest that has these keys for the two parts. */
    public static Replaced in(ManifestView container, String entrypoint, String arguments) {
      if (has(container, entrypoint)) {
        return ENTRYPOINT;
      }
      return has(container, arguments) ? ARGUMENTS : NOTHING;
    }

    private static boolean has(ManifestView container, String key) {
      return container.entry(key).isPresent() || container.values(key).findAny().isPresent();
    }
  }

  /** Copies the variables. */
  public WorkloadContainer {
    variables = Map.copyOf(variables);
    carriers = Map.copyOf(carriers);
    files = List.copyOf(files);
  }

  /** Returns what carries one of its variables or properties; nothing if it does not set that. */
  public Set<Carrier> carriersOf(String property) {
    return variables.containsKey(property)
        ? carriers.getOrDefault(property, Set.of(new Carrier.Variable(property)))
        : Set.of();
  }

  /** Returns this container with an unknown value for each variable that {@code other} changes. */
  WorkloadContainer or(WorkloadContainer other) {
    Map<String, List<Value>> all = new HashMap<>(variables);
    other.variables.forEach((variable, values) -> {
      if (!values.equals(variables.get(variable))) {
        all.put(
            variable,
            values.stream()
                .<Value>map(
                    value -> new Value.External(variable, Optional.empty(), value.origins()))
                .toList());
      }
    });
    return new WorkloadContainer(name, image, tag, all, replaced, carriers, files, workingFolder);
  }

  /** Returns this container with the variables of {@code other} in place of its own. */
  public WorkloadContainer withVariablesOf(WorkloadContainer other) {
    return new WorkloadContainer(
        name, image, tag, other.variables, replaced, other.carriers, files, workingFolder);
  }

  /** Returns this container with what another file says of it. */
  WorkloadContainer merge(WorkloadContainer other) {
    Map<String, List<Value>> merged = new LinkedHashMap<>(variables);
    other.variables.forEach((variable, values) ->
        merged.merge(
            variable,
            values,
            (left, right) -> Stream.concat(left.stream(), right.stream()).toList()));
    return new WorkloadContainer(
        name,
        image.or(other::image),
        tag.or(other::tag),
        merged,
        replaced.compareTo(other.replaced) > 0 ? replaced : other.replaced,
        Stream.of(carriers, other.carriers)
            .flatMap(each -> each.entrySet().stream())
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.flatMapping(each -> each.getValue().stream(), Collectors.toSet()))),
        Stream.concat(files.stream(), other.files.stream()).toList(),
        workingFolder.or(other::workingFolder));
  }
}
