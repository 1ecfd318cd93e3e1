package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.model.Environments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ConfigMaps and Secrets as one workload finds them. Where several have one name, the nearest
 * counts. Those that are equally near, as {@code config-prod.yaml} and {@code config-staging.yaml}
 * beside one Deployment, each make an environment.
 */
final class ConfigMaps {
  private static final String NAMESPACE = "metadata.namespace";

  private final Map<ConfigMap.Reference, List<ConfigMap>> all;
  private final ManifestView workload;
  private final String user;
  private final boolean rendered;
  private List<String> alternatives = List.of();

  /**
   * Takes the file {@code user} that nearness is measured from, and whether a chart or an overlay
   * has chosen the manifests.
   */
  ConfigMaps(
      Map<ConfigMap.Reference, List<ConfigMap>> all,
      ManifestView workload,
      String user,
      boolean rendered) {
    this.rendered = rendered;
    this.all = all;
    this.workload = workload;
    this.user = user;
  }

  Optional<ConfigMap> find(String kind, Optional<String> name) {
    List<ConfigMap> named =
        name.map(known -> all.get(new ConfigMap.Reference(kind, known))).orElse(List.of());
    List<ConfigMap> nearest =
        Stages.nearest(
            sharing(KubernetesReader.AFFIXES, sharing(NAMESPACE, named)), ConfigMap::path, user);
    List<String> paths = new ArrayList<>(nearest.stream().map(ConfigMap::path).distinct().toList());
    // If the repository only has the one for development, production gets its own elsewhere.
    boolean unseen =
        !rendered
            && !Environments.isDevelopmentFile(user)
            && paths.stream().allMatch(Environments::isDevelopmentFile);
    if (unseen) {
      paths.add(user);
    }
    if (paths.size() > Math.max(alternatives.size(), 1)) {
      alternatives = paths;
    }
    return nearest.stream().filter(any -> !unseen).findFirst();
  }

  /** Returns the files of the widest choice that was left open so far. */
  List<String> alternatives() {
    return alternatives;
  }

  /** Returns those that have the workload's value of a key, or else all. */
  private List<ConfigMap> sharing(String key, List<ConfigMap> maps) {
    Optional<String> own = workload.written(key);
    List<ConfigMap> same =
        maps.stream()
            .filter(each -> own.isPresent() && each.manifest().written(key).equals(own))
            .toList();
    return same.isEmpty() ? maps : same;
  }
}
