package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Something that a deployment file runs, or a part of its description.
 *
 * @param platform the language of the file
 * @param scope what else may speak of the same workload: the folder of a chart or a Compose
 *     project; empty for plain manifests, which may stand anywhere
 * @param name the name that other parts refer to it by, as the file writes it
 * @param displayName the name for people
 * @param kind what it is, for people: {@code "StatefulSet"}
 * @param declaration where it is named
 * @param names what becomes of the names of its instances
 * @param instances the greatest number of instances that files show
 * @param containers what runs in it; empty for a patch or an autoscaler
 * @param labels what else names it, such as labels of its pods
 * @param chart the name of the Helm chart that it is a part of
 * @param build the folders that its image is built from, the most specific first
 * @param stopsFirst whether an instance has stopped before its successor starts
 */
public record Workload(
    Platform platform,
    String scope,
    String name,
    String displayName,
    String kind,
    Site declaration,
    Deployment.Names names,
    Optional<InstanceCount> instances,
    List<WorkloadContainer> containers,
    List<String> labels,
    Optional<String> chart,
    List<String> build,
    boolean stopsFirst,
    Rendering rendering) {

  /** The languages of deployment files. */
  public enum Platform {
    KUBERNETES,
    HELM,
    COMPOSE
  }

  /** Copies the lists. */
  public Workload {
    containers = List.copyOf(containers);
    labels = List.copyOf(labels);
    build = List.copyOf(build);
  }

  /** Returns whether the description says what runs. */
  public boolean isComplete() {
    return !build.isEmpty() || containers.stream().anyMatch(each -> each.image().isPresent());
  }

  /** Returns the names of the images that it runs, as far as they are known. */
  public List<ImageName> images() {
    return containers.stream().flatMap(container -> container.image().stream()).toList();
  }

  /** Returns where the variables and files of its containers are written. */
  public Stream<Site> settingSites() {
    return containers.stream()
        .flatMap(
            container ->
                Stream.concat(
                    container.variables().values().stream()
                        .flatMap(List::stream)
                        .flatMap(value -> value.origins().stream()),
                    container.files().stream()
                        .flatMap(file -> file.content().entries())
                        .map(ConfigEntry::site)));
  }

  /** Returns how many instances run at least at some time. */
  public InstanceCount count() {
    return instances.orElseGet(() -> new InstanceCount(1, kind, declaration));
  }

  /** Takes whether its file shows how many instances production runs. */
  public Deployment asDeployment(Optional<ApplicationModule> module, boolean countsForProduction) {
    InstanceCount count = count();
    return new Deployment(
        displayName,
        count.kind(),
        count.site(),
        count.number(),
        names,
        module,
        countsForProduction && stopsFirst);
  }

  /** Returns this workload as one of several that are instances of the same application. */
  public Workload inGroup(String groupName, InstanceCount count) {
    return new Workload(
        platform,
        scope,
        name,
        groupName,
        kind,
        declaration,
        names,
        Optional.of(count),
        containers,
        labels,
        chart,
        build,
        stopsFirst,
        rendering);
  }

  /** Returns this workload with what another part says of it. */
  Workload merge(Workload other) {
    Workload main = isComplete() || !other.isComplete() ? this : other;
    return new Workload(
        platform,
        scope,
        name,
        main.displayName,
        main.kind,
        main.declaration,
        main.names,
        Stream.concat(instances.stream(), other.instances.stream()).reduce(InstanceCount::greater),
        mergedContainers(other, WorkloadContainer::merge),
        union(labels, other.labels),
        chart,
        union(build, other.build),
        main.stopsFirst,
        main.rendering);
  }

  /** Returns this workload as a further Compose file changes it, whose values win. */
  public Workload overriddenBy(Workload other) {
    return new Workload(
        platform,
        scope,
        name,
        displayName,
        kind,
        other.declaration,
        names,
        other.instances.or(this::instances),
        mergedContainers(other, WorkloadContainer::overriddenBy),
        labels,
        chart,
        build,
        stopsFirst && other.stopsFirst,
        new Rendering(other.rendering.source(), Set.of(rendering.source()), List.of()));
  }

  private List<WorkloadContainer> mergedContainers(
      Workload other, BinaryOperator<WorkloadContainer> join) {
    Map<String, WorkloadContainer> merged = new LinkedHashMap<>();
    Stream.concat(containers.stream(), other.containers.stream())
        .forEach(container -> merged.merge(container.name(), container, join));
    return List.copyOf(merged.values());
  }

  private static List<String> union(List<String> left, List<String> right) {
    Set<String> union = new LinkedHashSet<>(left);
    union.addAll(right);
    return List.copyOf(union);
  }
}
