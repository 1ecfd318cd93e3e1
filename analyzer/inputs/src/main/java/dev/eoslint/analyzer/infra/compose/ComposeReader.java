package dev.eoslint.analyzer.infra.compose;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.infra.workload.CommandLines;
import dev.eoslint.analyzer.infra.workload.ContainerVariables;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.InstanceCount;
import dev.eoslint.analyzer.infra.workload.InstanceVariables;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.Rendering;
import dev.eoslint.analyzer.infra.workload.Unrendered;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workload.Platform;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads services out of Compose files.
 *
 * <p>Services of one file that differ in nothing that reaches the program, such as their ports, are
 * instances of one application.
 */
public final class ComposeReader {

  static final String KIND = "Compose service";

  private static final Set<String> UNSEEN = ApiTables.names("compose-outside-keys");

  private static final Set<String> OTHER_CONFIGURATION =
      Set.of("build", "command", "configs", "entrypoint", "env_file", "extends");
  private static final Pattern CONFIGURATION_PATH = Pattern.compile("/etc/|/config|\\.properties");
  private static final Pattern PORT = Pattern.compile("(?i).*port.*");

  /** What Swarm puts in for each task of a service. */
  private static final Pattern TASK =
      Pattern.compile("\\{\\{\\s*\\.(?:Task\\.(?:Slot|ID|Name)|Node\\.Hostname)\\s*}}");

  private static final String HOST_NAME = "HOSTNAME";
  private static final Pattern SHARED_NAMESPACE = Pattern.compile("host|service:|container:");

  private ComposeReader() {}

  /** Returns a document with its values in the syntax of Compose. */
  public static ManifestView view(ConfigDocument document) {
    return ManifestView.of(document, EntryValues.asWritten(PlaceholderSyntax.SHELL));
  }

  /** Returns whether a document is that of a Compose file. */
  public static boolean isCompose(ManifestView document) {
    return document.all("kind").isEmpty()
        && document.entries().stream()
            .map(ConfigEntry::key)
            .anyMatch(key ->
                key.startsWith("services.")
                    && (key.endsWith(".image")
                        || key.contains(".build")
                        || key.endsWith(".extends.service")
                        || key.endsWith(".deploy.replicas")
                        || key.endsWith(".scale")));
  }

  /**
   * Returns the services of a document.
   *
   * @param file its path
   */
  static List<Workload> workloads(ManifestView document, String file) {
    Map<List<String>, List<Workload>> equal = new LinkedHashMap<>();
    for (Workload workload : services(document, file)) {
      List<String> group =
          workload.isComplete()
              ? fingerprint(service(document, workload.name()))
              : List.of("only", workload.name());
      equal.computeIfAbsent(group, key -> new ArrayList<>()).add(workload);
    }
    return equal.values().stream().flatMap(twins -> together(twins).stream()).toList();
  }

  /**
   * Returns the services of a document, each with its own number of instances.
   *
   * @param file its path
   */
  public static List<Workload> services(ManifestView document, String file) {
    return document.names("services").stream()
        .filter(name -> !service(document, name).entries().isEmpty())
        .map(name -> workload(name, service(document, name), file))
        .toList();
  }

  /** Returns the profiles that switch a service on; none for one that always runs. */
  public static List<String> profiles(ManifestView document, String name) {
    return service(document, name).items("profiles").stream()
        .flatMap(item -> item.text("").stream())
        .toList();
  }

  /** Returns whether the {@code environment} of a service is all that configures its image. */
  public static boolean isConfiguredInline(ManifestView document, String name) {
    return service(document, name).entries().stream()
        .noneMatch(entry ->
            OTHER_CONFIGURATION.contains(FlatKeys.firstName(entry.key()))
                || (FlatKeys.firstName(entry.key()).equals("volumes")
                    && CONFIGURATION_PATH.matcher(entry.value()).find()));
  }

  /** Returns the entries of a service in a document. */
  static ManifestView service(ManifestView document, String name) {
    return document.below("services." + name);
  }

  /** Returns the container of a service. */
  static WorkloadContainer container(String name, ManifestView service) {
    ContainerVariables variables = variables(service);
    return new WorkloadContainer(
        name,
        service.value("image").flatMap(ImageName::of),
        service.value("image").flatMap(ImageName::tagOf),
        variables.toMap(),
        WorkloadContainer.Replaced.in(service, "entrypoint", "command"),
        variables.carriers(),
        List.of(),
        Optional.empty());
  }

  private static Workload workload(String name, ManifestView service, String file) {
    String folder = Folders.parent(file);
    Site declaration = service.entries().get(0).site();
    List<String> labels = new ArrayList<>();
    service.text("container_name").ifPresent(labels::add);
    return new Workload(
        Platform.COMPOSE,
        folder,
        name,
        name,
        KIND,
        declaration,
        Deployment.Names.UNKNOWN,
        instances(service),
        List.of(container(name, service)),
        labels,
        Optional.empty(),
        build(service, folder),
        !service.text("deploy.update_config.order").equals(Optional.of("start-first")),
        new Rendering(file, Set.of(), unknownBases(service)));
  }

  /** Returns the place of an {@code extends} that {@link ComposeExtensions} could not follow. */
  private static List<Unrendered> unknownBases(ManifestView service) {
    return service.entries().stream()
        .filter(entry -> FlatKeys.firstName(entry.key()).equals(ComposeExtensions.EXTENDS))
        .limit(1)
        .map(entry -> new Unrendered(entry.site()))
        .toList();
  }

  private static Optional<InstanceCount> instances(ManifestView service) {
    return InstanceCount.greatest(service, "deploy.replicas", KIND)
        .or(() -> InstanceCount.greatest(service, "scale", KIND));
  }

  /** Gives services that run the same program in the same way the number of all instances. */
  private static List<Workload> together(List<Workload> twins) {
    if (twins.size() == 1) {
      return twins;
    }
    String names = String.join(", ", twins.stream().map(Workload::name).toList());
    int sum = twins.stream().mapToInt(twin -> twin.count().number()).sum();
    InstanceCount count =
        new InstanceCount(
            sum, "group of Compose services", twins.get(twins.size() - 1).declaration());
    return twins.stream().map(twin -> twin.inGroup(names, count)).toList();
  }

  private static List<String> fingerprint(ManifestView service) {
    return service.entries().stream()
        .filter(entry -> !UNSEEN.contains(FlatKeys.firstName(entry.key())))
        .filter(entry -> !entry.key().startsWith("x-") && !isPort(entry))
        .map(entry -> entry.key().replaceAll("\\[\\d+]", "[]") + "=" + entry.value())
        .sorted()
        .toList();
  }

  private static boolean isPort(ConfigEntry entry) {
    if (!FlatKeys.firstName(entry.key()).equals("environment")
        && !entry.key().startsWith("env_file.")) {
      return false;
    }
    int equals = entry.value().indexOf('=');
    String variable =
        entry.key().startsWith("environment[") && equals > 0
            ? entry.value().substring(0, equals)
            : entry.key();
    return PORT.matcher(variable).matches();
  }

  private static ContainerVariables variables(ManifestView service) {
    ContainerVariables variables = ContainerVariables.ofCompose();
    if (canScale(service)) {
      setSharedHostName(service, variables);
    }
    environment(service)
        .forEach((name, entry) -> set(name, interpolated(entry), service, variables));
    variables.addCommand(
        Stream.of("entrypoint", "command").flatMap(key -> arguments(service, key)).toList());
    return variables;
  }

  /**
   * Sets the host name if replicas can have the same: a fixed one, or that of another's network.
   */
  private static void setSharedHostName(ManifestView service, ContainerVariables variables) {
    Stream.of("network_mode", "uts")
        .flatMap(key -> service.entry(key).stream())
        .filter(entry -> SHARED_NAMESPACE.matcher(entry.value()).lookingAt())
        .forEach(entry -> variables.set(HOST_NAME, InstanceVariables.sharedHostName(entry.site())));
    service
        .entry("hostname")
        .ifPresent(entry -> set(HOST_NAME, interpolated(entry), service, variables));
  }

  /** Returns the entry of each variable: that of {@code environment}, or else of an env file. */
  private static Map<String, ConfigEntry> environment(ManifestView service) {
    Map<String, ConfigEntry> all = new LinkedHashMap<>();
    Stream.of("env_file", "environment")
        .flatMap(key -> service.below(key).entries().stream())
        .filter(entry -> !entry.key().endsWith(FlatKeys.REPLACES))
        .forEach(entry -> all.put(entry.key(), entry));
    for (ConfigEntry entry : service.values("environment").toList()) {
      String[] sides = entry.value().split("=", 2);
      all.put(sides[0], entry.withValue(sides.length == 1 ? "${" + sides[0] + "}" : sides[1]));
    }
    return all;
  }

  /** Returns the arguments under a key, which holds a list of them or one string. */
  private static Stream<ConfigEntry> arguments(ManifestView service, String key) {
    return Stream.concat(
        service.entry(key).map(ComposeReader::interpolated).stream()
            .flatMap(line -> CommandLines.arguments(line.value()).stream().map(line::withValue)),
        service.values(key).map(ComposeReader::interpolated));
  }

  /**
   * A fixed container name or host port keeps {@code up --scale} from starting a second container.
   */
  private static boolean canScale(ManifestView service) {
    return instances(service)
        .map(count -> count.number() > 1)
        .orElseGet(
            () -> service.entry("container_name").isEmpty() && service.items("ports").isEmpty());
  }

  private static void set(
      String name, ConfigEntry entry, ManifestView service, ContainerVariables variables) {
    variables.addOptions(name, () -> entry);
    if (entry.style() == ValueStyle.NULL) {
      variables.setPerhaps(name, Value.unknown(entry.site()));
    } else if (TASK.matcher(entry.value()).find()) {
      variables.set(
          name, new Value.PerInstance("task of the Swarm service", List.of(entry.site())));
    } else {
      variables.set(name, entry, service);
    }
  }

  private static ConfigEntry interpolated(ConfigEntry entry) {
    return entry.withValue(InstanceVariables.inCompose(entry.value()));
  }

  /** Returns the folder of the Dockerfile, then that of the context. */
  private static List<String> build(ManifestView service, String folder) {
    Optional<String> context = service.text("build").or(() -> service.text("build.context"));
    Optional<String> file = service.text("build.dockerfile");
    if (context.isEmpty() && service.below("build").entries().isEmpty()) {
      return List.of();
    }
    Set<String> folders = new LinkedHashSet<>();
    Optional<String> base = Folders.resolve(folder, context.orElse("."));
    base.ifPresent(start -> {
      file.map(Folders::parent)
          .flatMap(path -> Folders.resolve(start, path))
          .ifPresent(folders::add);
      folders.add(start);
    });
    return List.copyOf(folders);
  }
}
