package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.infra.workload.ContainerVariables;
import dev.eoslint.analyzer.infra.workload.InstanceVariables;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  Map<String, List<Value>> of(ManifestView container, Optional<Value> hostName) {
    ContainerVariables variables = new ContainerVariables();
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
          .ifPresent(
              map ->
                  map.data()
                      .forEach((key, entry) -> map.setVariable(prefix + key, entry, variables)));
    }
    container
        .items("env")
        .forEach(item -> item.text("name").ifPresent(name -> add(name, item, variables)));
    variables.addCommand(
        Stream.of("command", "args").flatMap(container::values).map(container::rendered).toList());
    Map<String, List<Value>> all = new LinkedHashMap<>(variables.toMap());
    hostName.ifPresent(name -> all.putIfAbsent(PodFields.HOST_NAME, List.of(name)));
    return all;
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
      variables.set(name, asPassedOn(value.get(), variables), item);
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

  /** What is not rendered can define more variables, though hardly HOSTNAME. */
  private ConfigEntry asPassedOn(ConfigEntry entry, ContainerVariables earlier) {
    return entry.withValue(
        InstanceVariables.inKubernetes(
            entry.value(),
            name -> !earlier.isSet(name) && (complete || InstanceUniqueNames.isNameOfPod(name))));
  }
}
