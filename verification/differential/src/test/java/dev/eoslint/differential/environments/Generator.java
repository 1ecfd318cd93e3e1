package dev.eoslint.differential.environments;

import java.util.Map;

/**
 * Scatters the three settings over a service and its deployment. It never works out which value
 * wins: that is left to the real tools.
 */
final class Generator {
  private final Choices choices;
  private final Plan plan;
  private final Overrides overrides;
  private final Application application = new Application();
  private final String profiles;

  private Generator(long seed) {
    choices = new Choices(seed);
    plan = new Plan(choices);
    overrides = new Overrides(plan, choices);
    profiles = choices.feature("profiles", "none 4, own 9, several 3, group 2, same 2");
  }

  static Service generate(long seed) {
    return new Generator(seed).service(seed);
  }

  private Service service(long seed) {
    application.defaults.put("spring.application.name", plan.name);
    application.defaults.put("spring.kafka.bootstrap-servers", "${KAFKA_BROKERS:localhost:9092}");
    plan.base.variables().put("TZ", "UTC");
    plan.base.configMap().put("KAFKA_BROKERS", "kafka:9092");
    plan.mount.ifPresent(this::load);
    activateProfiles();
    for (Setting setting : Setting.values()) {
      scatter(setting);
    }
    if (!plan.union().secret().isEmpty()) {
      plan.base.secret().put("KAFKA_USER", plan.name);
    }
    Deployment deployment =
        switch (plan.tool) {
          case "helm" -> new Chart(plan, choices).deployment();
          case "kustomize" -> new Overlays(plan, choices).deployment();
          case "compose" -> new ComposeFiles(plan, choices).deployment();
          default -> PlainManifests.deployment(plan, choices);
        };
    Map<String, String> files = application.files(plan, choices);
    files.putAll(deployment.files());
    return new Service(seed, choices.features(), plan.workingFolder, files, deployment.renderers());
  }

  private void load(Mount mount) {
    plan.base.file().put("spring.application.name", plan.name);
    if (mount.loadedBy().isEmpty()) {
      return;
    }
    String property = mount.loadedBy().get();
    boolean byFolder = mount.file().startsWith("application.") && choices.chance(50);
    String path = byFolder ? mount.folder() + "/" : mount.path();
    if (property.endsWith(".import") && choices.has("packaged-import", 60)) {
      application.defaults.put(property, "optional:file:" + path);
      return;
    }
    String location = choices.oneOf("file:", "optional:file:", "") + path;
    if (property.endsWith(".location")) {
      // The packaged prefix may be lost, and without one there is no transaction to judge.
      plan.base.file().put(Setting.ID.property, value(Setting.ID, "mounted"));
      if (choices.has("classpath-kept", 35)) {
        location = "classpath:/," + location;
      }
    }
    overrides.property(plan.base, property, location);
  }

  private void activateProfiles() {
    String active = "spring.profiles.active";
    if (profiles.equals("none")) {
      return;
    }
    if (choices.has("local-by-default", 20)) {
      application.defaults.put(choices.oneOf(active, "spring.profiles.default"), "local");
      application.profile("local").put(Setting.ID.property, "local-tx-");
      application.profile("local").put(Setting.ISOLATION.property, "read_uncommitted");
    }
    if (profiles.equals("same")) {
      overrides.property(plan.base, active, "kafka");
      return;
    }
    String pattern = profiles.equals("several") ? choices.oneOf("ENV,kafka", "kafka,ENV") : "ENV";
    plan.environments.forEach((name, layer) -> {
      overrides.property(layer, active, pattern.replace("ENV", name));
      if (profiles.equals("group") && choices.chance(80)) {
        application.defaults.put("spring.profiles.group." + name, "kafka,metrics");
      }
    });
  }

  private void scatter(Setting setting) {
    String key =
        setting != Setting.ID && choices.has("kafka-key", 15)
            ? "spring.kafka.consumer.properties." + setting.key
            : setting.property;
    boolean placeholder = choices.has("placeholder", 30);
    if (placeholder) {
      application.defaults.put(key, "${" + setting.placeholder + ":" + value(setting, "tx") + "}");
    } else if (setting == Setting.ID || choices.chance(60)) {
      application.defaults.put(key, value(setting, "tx"));
    }
    if (!profiles.equals("none") && !profiles.equals("own") && choices.chance(50)) {
      application.profile("kafka").put(key, value(setting, "kafka"));
    }
    if (choices.chance(35)) {
      supply(plan.base, setting, key, placeholder, value(setting, "k8s"));
    }
    plan.environments.forEach((name, layer) -> {
      // Some files are for a profile that no deployment activates.
      if (choices.chance(profiles.equals("none") || profiles.equals("same") ? 5 : 25)) {
        application.profile(name).put(key, value(setting, name + "-tx"));
      }
      if (choices.chance(35)) {
        supply(layer, setting, key, placeholder, value(setting, name));
      }
    });
  }

  private void supply(Layer layer, Setting setting, String key, boolean placeholder, String value) {
    if (plan.mount.isPresent() && choices.chance(70)) {
      layer.file().put(key, value);
    } else if (placeholder) {
      overrides.variable(layer, setting.placeholder, value);
    } else {
      overrides.property(layer, key, value);
    }
  }

  /** Mistakes are more frequent than in life, since equal values would hide which source won. */
  private String value(Setting setting, String source) {
    String ownName = plan.inCompose() ? "-${HOSTNAME}-" : "-${POD_NAME}-";
    return switch (setting) {
      case ISOLATION -> choices.chance(65) ? "read_committed" : "read_uncommitted";
      case AUTO_COMMIT -> String.valueOf(choices.chance(35));
      case ID ->
          (choices.chance(15) ? "${spring.application.name}" : plan.name)
              + "-"
              + source
              + (choices.chance(50)
                  ? "-"
                  : choices.oneOf(ownName, ownName, "-${HOSTNAME}-", "-${random.uuid}-"));
    };
  }
}
