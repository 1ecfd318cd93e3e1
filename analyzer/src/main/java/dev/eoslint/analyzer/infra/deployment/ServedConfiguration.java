package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.AttachedFile.Loading;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Folders;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files that a Spring Cloud Config server serves from a folder of the repository.
 *
 * <p>Source: "File System Backend" in the reference of Spring Cloud Config.
 */
final class ServedConfiguration {
  private static final String LOCATIONS = "spring.cloud.config.server.native.search-locations";
  private static final Pattern LOCATION =
      Pattern.compile("(?:optional:)?(classpath:/*|file:)(?:/*\\$\\{user\\.dir}/)?(.*)");

  private static final List<String> DEFAULT_LOCATIONS =
      List.of("classpath:/", "classpath:/config", "file:./", "file:./config");
  private static final String IMPORT = "spring.config.import";
  private static final String PROFILE = "{profile}";

  private final ConfigurationFiles files;
  private final Modules modules;
  private final List<SourceFile> all;
  private final Map<ApplicationModule, List<SourceFile>> packaged;
  private final List<ApplicationModule> servers;

  ServedConfiguration(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.modules = modules;
    this.all =
        Stream.of(FileKind.YAML, FileKind.PROPERTIES)
            .flatMap(kind -> files.ofKind(kind).stream())
            .toList();
    this.packaged =
        all.stream()
            .filter(
                file -> SpringEnvironment.reads(file.path()) && file.folder().endsWith("resources"))
            .collect(Collectors.groupingBy(file -> modules.owning(file.path())));
    this.servers =
        modules.applications().stream()
            .filter(module -> texts(module, "spring.profiles.active").anyMatch("native"::equals))
            .filter(
                module ->
                    texts(module, LOCATIONS).findAny().isPresent()
                        || modules
                            .dependenciesOf(module)
                            .contains("org.springframework.cloud:spring-cloud-config-server"))
            .toList();
  }

  /** Returns, for each location in turn, the files for all clients and those of {@code client}. */
  List<AttachedFile> of(ApplicationModule client) {
    Optional<ApplicationModule> server =
        nearestTo(client).filter(found -> !found.equals(client) && isClient(client));
    if (server.isEmpty()) {
      return List.of();
    }
    String name = nameOf(client);
    List<String> folders = foldersOf(server.get(), name);
    // The file of the service orders-audit is no profile of the service orders.
    List<String> longer =
        modules.withSources().stream()
            .map(this::nameOf)
            .filter(other -> other.startsWith(name + "-"))
            .toList();
    Loading loading = imports(client, "configserver:") ? Loading.IMPORTED : Loading.ALWAYS;
    List<SourceFile> offered =
        all.stream()
            .filter(
                file ->
                    !packaged.getOrDefault(server.get(), List.of()).contains(file)
                        && longer.stream().noneMatch(other -> isOf(other, file)))
            .toList();
    List<AttachedFile> served = new ArrayList<>();
    for (String folder : folders) {
      for (String stem : Stream.of("application", name).distinct().toList()) {
        for (SourceFile file : offered) {
          servedName(file, folder, stem)
              .flatMap(
                  as -> files.read(file).map(content -> new AttachedFile(as, "", loading, content)))
              .ifPresent(served::add);
        }
      }
    }
    return served;
  }

  /** Returns the name of the packaged file that holds for the same profile. */
  private static Optional<String> servedName(SourceFile file, String folder, String stem) {
    if (!isOf(stem, file)) {
      return Optional.empty();
    }
    String ending = file.name().substring(stem.length());
    return Stream.of(file.folder().split("/"))
        .filter(profile -> folder.replace(PROFILE, profile).equals(file.folder()))
        .findFirst()
        .map(
            profile ->
                "application"
                    + (folder.contains(PROFILE) && ending.startsWith(".") ? "-" + profile : "")
                    + ending);
  }

  /** Returns the ConfigMap that Spring Cloud Kubernetes serves to a module. */
  Optional<String> importedConfigMap(ApplicationModule module) {
    return Stream.concat(
            texts(module, "spring.cloud.kubernetes.config.name"),
            texts(module, "spring.application.name"))
        .findFirst()
        .filter(any -> imports(module, "kubernetes:"));
  }

  private boolean imports(ApplicationModule module, String scheme) {
    return texts(module, IMPORT).anyMatch(each -> each.contains(scheme));
  }

  private Optional<ApplicationModule> nearestTo(ApplicationModule client) {
    return Folders.upwardsFrom(client.root()).stream()
        .map(folder -> servers.stream().filter(modules.applicationsIn(folder)::contains).toList())
        .filter(near -> !near.isEmpty())
        .findFirst()
        .filter(near -> near.size() == 1)
        .map(near -> near.get(0));
  }

  private boolean isClient(ApplicationModule module) {
    return texts(module, "spring.cloud.config.enabled").noneMatch("false"::equals)
        && (imports(module, "configserver:")
            || texts(module, "spring.cloud.config.uri").findAny().isPresent()
            || texts(module, "spring.cloud.config.discovery.enabled").anyMatch("true"::equals));
  }

  private String nameOf(ApplicationModule module) {
    return Stream.concat(
            texts(module, "spring.cloud.config.name"), texts(module, "spring.application.name"))
        .findFirst()
        .orElse("application");
  }

  private static boolean isOf(String stem, SourceFile file) {
    return file.name().startsWith(stem + ".") || file.name().startsWith(stem + "-");
  }

  /** A relative folder starts at the server's module or at one above it. */
  private List<String> foldersOf(ApplicationModule server, String client) {
    List<String> locations = texts(server, LOCATIONS).toList();
    return (locations.isEmpty() ? DEFAULT_LOCATIONS : locations)
        .stream()
            .map(each -> LOCATION.matcher(each.replace("{application}", client)))
            .filter(Matcher::matches)
            .flatMap(
                location ->
                    (location.group(1).equals("file:")
                            ? (locations.isEmpty()
                                ? List.of(server.root())
                                : Folders.upwardsFrom(server.root()))
                            : List.of(Folders.child(server.root(), "src/main/resources")))
                        .stream()
                            .flatMap(base -> Folders.resolve(base, location.group(2)).stream()))
            .toList();
  }

  private Stream<String> texts(ApplicationModule module, String property) {
    return packaged.getOrDefault(module, List.of()).stream()
        .filter(file -> !Environments.isDevelopment(file.name()))
        .flatMap(files::documents)
        .flatMap(document -> document.entries().stream())
        .filter(
            entry ->
                entry.key().startsWith("spring.")
                    && SpringNames.same(property, entry.key().split("\\[", 2)[0]))
        .map(
            entry ->
                Placeholders.parse(entry.value(), entry.site())
                    .textByDefault()
                    .orElse(entry.value()))
        .flatMap(list -> Stream.of(list.split(",")))
        .map(String::strip);
  }
}
