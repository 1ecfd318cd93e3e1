package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The deployments whose manifests Quarkus generates from an application's own configuration.
 *
 * <p>Source: "Kubernetes extension" in the guides of Quarkus.
 */
final class GeneratedDeployments {

  private static final Pattern REPLICAS =
      Pattern.compile("(?:%prod\\.)?quarkus\\.(kubernetes|openshift)\\.replicas");
  private static final Pattern SEVERAL = Pattern.compile("[2-9]|[1-9]\\d{1,5}");

  private GeneratedDeployments() {}

  /** Returns those with several replicas; one replica is the default and decides nothing. */
  static List<Deployment> of(ConfigurationFiles files, Modules modules) {
    return Stream.of(FileKind.PROPERTIES, FileKind.YAML)
        .flatMap(kind -> files.ofKind(kind).stream())
        .filter(file -> file.name().matches("application(-prod)?\\.\\w+"))
        .filter(file -> files.text(file).mentions("replicas"))
        .flatMap(file -> files.read(file).stream())
        .flatMap(content -> replicas(content).stream())
        .flatMap(entry -> deployments(entry, modules))
        .toList();
  }

  /** The key of the profile sorts first, and wins. */
  private static Optional<ConfigEntry> replicas(ConfigFile content) {
    return content
        .entries()
        .filter(entry -> REPLICAS.matcher(entry.key()).matches())
        .min(Comparator.comparing(ConfigEntry::key))
        .filter(entry -> SEVERAL.matcher(entry.value().strip()).matches());
  }

  private static Stream<Deployment> deployments(ConfigEntry replicas, Modules modules) {
    ApplicationModule module = modules.owning(replicas.site().file());
    return modules.deployedWith(module).stream()
        .map(part ->
            new Deployment(
                module.names().stream().findFirst().orElse("."),
                "application",
                replicas.site(),
                Integer.parseInt(replicas.value().strip()),
                Deployment.Names.UNKNOWN,
                Optional.of(part),
                /* exact= */ true));
  }
}
