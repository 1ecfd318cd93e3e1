package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.infra.workload.InstanceVariables;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the fields of a pod tell of an instance.
 *
 * <p>Source: Kubernetes, "Downward API" and "StatefulSets": name, uid, address, and the labels that
 * number pods differ between pods; the name of a node need not.
 */
public final class PodFields {

  static final String HOST_NAME = "HOSTNAME";

  private static final String NAME = "metadata.name";

  private static final Set<String> PER_POD = ApiTables.names("kubernetes-pod-fields");

  private PodFields() {}

  /**
   * Returns the value that a container gets from a field of its pod.
   *
   * @param variable the environment variable that takes it
   */
  public static Value value(String fieldPath, String variable, Site site) {
    String path = fieldPath.replace('"', '\'').strip();
    return PER_POD.contains(path)
        ? new Value.PerInstance("field " + path + " of the pod", path.equals(NAME), List.of(site))
        : new Value.External(variable, Optional.empty(), List.of(site));
  }

  /**
   * Returns the host name if replicas can have the same: a fixed one, or that of their node. A
   * StatefulSet replaces a fixed one by the name of each pod.
   */
  static Optional<Value> sharedHostName(ManifestView pod, String kind) {
    if (pod.text("spec.hostNetwork").filter("true"::equals).isPresent()) {
      return pod.site("spec.hostNetwork").map(InstanceVariables::sharedHostName);
    }
    return pod.value("spec.hostname")
        .filter(name -> !kind.equals("StatefulSet") && pod.text("spec.hostname").isPresent());
  }
}
