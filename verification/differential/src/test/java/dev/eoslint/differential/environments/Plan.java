package dev.eoslint.differential.environments;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a team wants to supply to its service, whichever tool deploys it. The generator fills it.
 */
final class Plan {
  final String name;
  final String tool;
  final String workingFolder;
  final Optional<Mount> mount;
  final Layer base = new Layer();
  final Map<String, Layer> environments = new LinkedHashMap<>();

  /** Whether the container names each key of its ConfigMap and Secret, in place of envFrom. */
  final boolean refersToKeys;

  /** Whether a Secret has data in Base64, in place of stringData. */
  final boolean encodesSecrets;

  /** What a dash becomes in a variable. Boot takes two spellings, and a team keeps to one. */
  final String dash;

  /** Whether SPRING_APPLICATION_JSON has nested objects, in place of dotted keys. */
  final boolean nestsJson;

  Plan(Choices choices) {
    name = choices.oneOf("order-relay", "billing", "shipment-service", "ledger-writer");
    tool = choices.feature("tool", "helm 9, kustomize 7, plain 4, compose 5");
    workingFolder = choices.oneOf("/app", "/app", "/opt/app", "/workspace");
    mount =
        !inCompose() && choices.chance(35)
            ? Optional.of(Mount.choose(choices, workingFolder))
            : Optional.empty();
    refersToKeys = choices.has("key-refs", 20);
    encodesSecrets = choices.chance(50);
    nestsJson = choices.chance(60);
    dash = choices.has("dashes-dropped", 25) ? "" : "_";
    if (choices.has("dev", 35)) {
      environments.put("dev", new Layer());
    }
    Service.COMPARED.forEach(each -> environments.put(each, new Layer()));
  }

  boolean inCompose() {
    return tool.equals("compose");
  }

  /** Has each key that some environment has. */
  Layer union() {
    return environments.values().stream().reduce(base, (all, each) -> each.over(all));
  }
}
