package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.Workload.Platform;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Puts the parts together that speak of the same workload: manifests, patches, autoscalers. */
public final class Workloads {

  private final Map<String, Workload> complete = new LinkedHashMap<>();
  private final Map<String, Workload> incomplete = new LinkedHashMap<>();

  private Workloads() {}

  /** Returns the workloads that {@code parts} describe. */
  public static List<Workload> assembled(List<Workload> parts) {
    Workloads workloads = new Workloads();
    parts.stream().filter(Workload::isComplete).forEach(workloads::add);
    parts.stream().filter(part -> !part.isComplete()).forEach(workloads::attach);
    List<Workload> all = new ArrayList<>(workloads.complete.values());
    all.addAll(workloads.incomplete.values());
    return all;
  }

  /** Two whole manifests of one name are alternatives, while Compose files add to each other. */
  private void add(Workload part) {
    complete.merge(
        part.platform() == Platform.KUBERNETES ? String.valueOf(complete.size()) : key(part),
        part,
        Workload::merge);
  }

  private static String key(Workload workload) {
    return String.join("\n", workload.platform().name(), workload.scope(), workload.name());
  }

  private void attach(Workload part) {
    List<Workload> owners = ownersOf(part);
    if (owners.isEmpty()) {
      incomplete.merge(key(part), part, Workload::merge);
    }
    complete.replaceAll((key, each) -> owners.contains(each) ? each.merge(part) : each);
  }

  private List<Workload> ownersOf(Workload part) {
    List<Workload> inScope =
        complete.values().stream()
            .filter(each -> each.platform() == part.platform() && each.scope().equals(part.scope()))
            .toList();
    if (part.platform() == Platform.HELM && inScope.size() == 1) {
      return inScope;
    }
    return Stages.nearest(
        inScope.stream().filter(each -> each.name().equals(part.name())).toList(),
        each -> each.rendering().source(),
        part.declaration().file());
  }
}
