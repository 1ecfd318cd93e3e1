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
import java.util.stream.Collectors;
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
        .flatMap(container ->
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
        mergedContainers(other),
        union(labels, other.labels),
        chart,
        union(build, other.build),
        main.stopsFirst,
        main.rendering);
  }

  /**
   * Returns this service as Compose merges it from several files.
   *
   * @param layers the service in each of them, including this one; later values win
   * @param container the one that their merged entries describe
   */
  public Workload mergedFrom(List<Workload> layers, WorkloadContainer container) {
    Workload merged = layers.stream().reduce(Workload::overriddenBy).orElse(this);
    Set<String> bases =
        layers.stream()
            .filter(layer -> !layer.equals(this))
            .map(layer -> layer.rendering.source())
            .collect(Collectors.toSet());
    List<Unrendered> unrendered =
        layers.stream().flatMap(layer -> layer.rendering.unrendered().stream()).toList();
    return merged.as(this, container, new Rendering(rendering.source(), bases, unrendered));
  }

  /** Returns this service with the variables that Compose gives {@code merged}. */
  public Workload withVariablesOf(WorkloadContainer merged) {
    return as(this, containers.get(0).withVariablesOf(merged), rendering);
  }

  /**
   * Returns this service where it is not known whether Compose merges it with {@code base}. What a
   * merge would change is then unknown, and the base's replicas may overlap.
   *
   * @param merged the container after a merge
   */
  public Workload perhapsOverriding(Workload base, WorkloadContainer merged) {
    return new Workload(
        platform,
        scope,
        name,
        displayName,
        kind,
        declaration,
        names,
        instances,
        List.of(containers.get(0).or(merged)),
        labels,
        chart,
        build,
        stopsFirst && base.stopsFirst && (instances.isPresent() || base.count().number() == 1),
        rendering);
  }

  private Workload overriddenBy(Workload other) {
    return new Workload(
        platform,
        scope,
        name,
        displayName,
        kind,
        declaration,
        names,
        other.instances.or(this::instances),
        containers,
        labels,
        chart,
        union(build, other.build),
        stopsFirst && other.stopsFirst,
        rendering);
  }

  /**
   * Returns a copy with the scope and declaration of {@code own}, and the given container and
   * rendering.
   */
  private Workload as(Workload own, WorkloadContainer container, Rendering layered) {
    return new Workload(
        platform,
        own.scope,
        name,
        displayName,
        kind,
        own.declaration,
        names,
        instances,
        List.of(container),
        labels,
        chart,
        build,
        stopsFirst,
        layered);
  }

  private List<WorkloadContainer> mergedContainers(Workload other) {
    Map<String, WorkloadContainer> merged = new LinkedHashMap<>();
    Stream.concat(containers.stream(), other.containers.stream())
        .forEach(container -> merged.merge(container.name(), container, WorkloadContainer::merge));
    return List.copyOf(merged.values());
  }

  private static List<String> union(List<String> left, List<String> right) {
    Set<String> union = new LinkedHashSet<>(left);
    union.addAll(right);
    return List.copyOf(union);
  }
}
