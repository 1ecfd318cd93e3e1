package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.infra.workload.ContainerVariables;
import dev.eoslint.analyzer.infra.workload.InstanceVariables;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Works out the variables of a container as the kubelet does: {@code envFrom}, then {@code env} in
 * its order, then the command line.
 *
 * @param possible what a chart's containers may get besides what its templates show
 * @param complete whether the manifest shows all variables
 */
record PodVariables(ConfigMaps configMaps, Map<String, Value> possible, boolean complete) {
  private static final String PROFILES = "SPRING_PROFILES_ACTIVE";

  ContainerVariables of(ManifestView container, Optional<Value> hostName) {
    ContainerVariables variables = ContainerVariables.ofPod();
    possible.forEach(variables::setPerhaps);
    for (ManifestView source : container.items("envFrom")) {
      Optional<String> configMap = source.written("configMapRef.name");
      // A ConfigMap that is kept elsewhere is a usual place for the profiles.
      if (configMap.isPresent()
          && configMaps.find(ConfigMap.KIND, configMap).isEmpty()
          && !variables.isSet(PROFILES)) {
        variables.setPerhaps(PROFILES, Value.unknown(source.entries().get(0).site()));
      }
      String prefix = source.text("prefix").orElse("");
      configMaps
          .find(ConfigMap.KIND, configMap)
          .or(() -> configMaps.find(ConfigMap.SECRET, source.written("secretRef.name")))
          .ifPresent(map ->
              map.data().forEach((key, entry) -> map.setVariable(prefix + key, entry, variables)));
    }
    container
        .items("env")
        .forEach(item -> item.text("name").ifPresent(name -> add(name, item, variables)));
    List<ConfigEntry> command =
        Stream.of("command", "args")
            .flatMap(container::values)
            .map(argument -> inCommand(container.rendered(argument), variables))
            .toList();
    // The runtime adds this one, so a shell sees it and Kubernetes does not.
    hostName
        .filter(any -> !variables.isSet(PodFields.HOST_NAME))
        .ifPresent(name -> variables.set(PodFields.HOST_NAME, name));
    variables.addCommand(command);
    return variables;
  }

  private void add(String name, ManifestView item, ContainerVariables variables) {
    Site site = item.entries().get(0).site();
    Optional<String> field = item.text("valueFrom.fieldRef.fieldPath");
    Optional<ConfigEntry> value = item.entry("value");
    if (field.isPresent()) {
      variables.set(
          name,
          PodFields.value(
              field.get(), name, item.site("valueFrom.fieldRef.fieldPath").orElse(site)));
    } else if (value.isPresent()) {
      variables.addOptions(name, () -> inCommand(item.rendered(value.get()), variables));
      variables.set(name, asPassedOn(value.get(), item, variables), item);
      variables.seenAt(name, value.get().site());
    } else {
      addReferenced(name, item, site, variables);
    }
  }

  private void addReferenced(
      String name, ManifestView item, Site site, ContainerVariables variables) {
    boolean secret = item.entry("valueFrom.secretKeyRef.key").isPresent();
    ManifestView reference =
        item.below(secret ? "valueFrom.secretKeyRef" : "valueFrom.configMapKeyRef");
    Optional<ConfigMap> map =
        configMaps.find(secret ? ConfigMap.SECRET : ConfigMap.KIND, reference.written("name"));
    Optional<ConfigEntry> entry =
        map.flatMap(found -> reference.text("key").map(found.data()::get));
    if (entry.isPresent()) {
      map.orElseThrow().setVariable(name, entry.get(), variables);
      variables.seenAt(name, site);
    } else if (map.isEmpty()
        || !complete
        || !reference.text("optional").equals(Optional.of("true"))) {
      variables.setPerhaps(name, Value.unknown(site));
    }
  }

  /**
   * Returns an entry with the references escaped that Kubernetes passes on. It is rendered first if
   * a chart's values bring such a reference.
   */
  private ConfigEntry asPassedOn(ConfigEntry entry, ManifestView item, ContainerVariables earlier) {
    ConfigEntry rendered = item.rendered(entry);
    String escaped = InstanceVariables.inKubernetes(rendered.value(), undefined(earlier));
    return escaped.contains("$$(") && !entry.value().contains("$(")
        ? rendered.withValue(escaped)
        : entry.withValue(InstanceVariables.inKubernetes(entry.value(), undefined(earlier)));
  }

  private ConfigEntry inCommand(ConfigEntry rendered, ContainerVariables earlier) {
    return rendered.withValue(
        InstanceVariables.inPodCommand(
            rendered.value(), undefined(earlier).and(InstanceUniqueNames::isInstanceUnique)));
  }

  /**
   * Returns a test for the variables that Kubernetes cannot fill in. What is not rendered can
   * define more of them, though hardly the name of the host.
   */
  private Predicate<String> undefined(ContainerVariables earlier) {
    return name -> !earlier.isSet(name) && (complete || name.equalsIgnoreCase(PodFields.HOST_NAME));
  }
}
