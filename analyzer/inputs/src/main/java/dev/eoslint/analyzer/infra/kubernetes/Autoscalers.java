package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.infra.workload.InstanceCount;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import java.util.Optional;

/** Reads how many replicas an autoscaler can run. */
final class Autoscalers {
  /** Source: the ScaledObject specification of KEDA. */
  private static final int KEDA_DEFAULT_MAXIMUM = 100;

  private static final String KEDA_MAXIMUM = "spec.maxReplicaCount";

  private Autoscalers() {}

  static Optional<InstanceCount> horizontal(ManifestView manifest, String kind) {
    return InstanceCount.greatest(manifest, "spec.maxReplicas", kind)
        .or(() -> InstanceCount.greatest(manifest, "spec.minReplicas", kind));
  }

  /** A manifest without triggers is a patch, whose base may set the maximum. */
  static Optional<InstanceCount> keda(ManifestView manifest, String kind) {
    if (manifest.all(KEDA_MAXIMUM).isEmpty() && !manifest.items("spec.triggers").isEmpty()) {
      return manifest.site("kind").map(site -> new InstanceCount(KEDA_DEFAULT_MAXIMUM, kind, site));
    }
    return InstanceCount.greatest(manifest, KEDA_MAXIMUM, kind)
        .or(() -> InstanceCount.greatest(manifest, "spec.minReplicaCount", kind));
  }
}
