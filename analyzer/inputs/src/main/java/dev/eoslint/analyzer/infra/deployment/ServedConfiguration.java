package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.AttachedFile.Loading;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that a Spring Cloud Config server serves from a folder of the repository. A
 * server with the profile {@code native} names that folder. For any other, the files do.
 *
 * <p>Source: "File System Backend" in the reference of Spring Cloud Config.
 */
public final class ServedConfiguration {
  private static final String LOCATIONS = "spring.cloud.config.server.native.search-locations";
  private static final Pattern LOCATION =
      Pattern.compile("(?:optional:)?(classpath:/*|file:)(?:/*\\$\\{user\\.dir}/)?(.*)");

  private static final List<String> DEFAULT_LOCATIONS =
      List.of("classpath:/", "classpath:/config", "file:./", "file:./config");

  private static final String PROFILE = "{profile}";

  private final ConfigurationFiles files;
  private final Modules modules;
  private final List<SourceFile> all;
  private final PackagedSettings packaged;
  private final List<ApplicationModule> servers;
  private final ConfigClients packagedClients;
  private final Deferred<List<SourceFile>> servable = new Deferred<>(this::findServable);
  private final Deferred<List<String>> foldersOfAll = new Deferred<>(this::findFoldersOfAll);

  public ServedConfiguration(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.modules = modules;
    this.all =
        Stream.of(FileKind.YAML, FileKind.PROPERTIES)
            .flatMap(kind -> files.ofKind(kind).stream())
            .toList();
    this.packaged = new PackagedSettings(files, modules);
    this.packagedClients = new ConfigClients(packaged, modules, Map.of());
    this.servers =
        modules.applications().stream()
            .filter(module ->
                packaged.texts(module, "spring.profiles.active").anyMatch("native"::equals))
            .filter(module ->
                packaged.texts(module, LOCATIONS).findAny().isPresent()
                    || modules
                        .dependenciesOf(module)
                        .contains("org.springframework.cloud:spring-cloud-config-server"))
            .toList();
  }

  /** Returns whether the folder of a client's server is in view, even if it has no file for it. */
  public boolean isInViewFor(ApplicationModule client) {
    return !nativeFolders(client, packagedClients).isEmpty();
  }

  /** Returns the locations of a client's server, if one of them has files. */
  private List<String> nativeFolders(ApplicationModule client, ConfigClients clients) {
    List<String> folders =
        nearestTo(client)
            .filter(server -> !server.equals(client) && clients.asksCloudConfig(client))
            .map(server -> foldersOf(server, clients.namesOf(client)))
            .orElse(List.of());
    return folders.stream()
            .anyMatch(folder ->
                servable.get().stream().anyMatch(file -> profileOf(file, folder).isPresent()))
        ? folders
        : List.of();
  }

  /** Returns the folder with a client's files, or else that of the other clients, as locations. */
  private List<String> namedFolders(ApplicationModule client, ConfigClients clients) {
    if (!clients.asksCloudConfig(client) && clients.importOf(client).isEmpty()) {
      return List.of();
    }
    List<String> names = clients.namesOf(client);
    List<String> own = new ServedFolders(files, modules, offeredTo(client, names)).naming(names);
    return ServedFolders.choose(own.isEmpty() ? foldersOfAll.get() : own, client).stream()
        .flatMap(folder ->
            Stream.concat(
                Stream.of(folder), names.stream().map(name -> Folders.child(folder, name))))
        .toList();
  }

  private List<String> findFoldersOfAll() {
    return modules.withSources().stream()
        .filter(packagedClients::asksCloudConfig)
        .flatMap(client -> {
          List<String> names = packagedClients.namesOf(client);
          return new ServedFolders(files, modules, offeredTo(client, names)).naming(names).stream();
        })
        .distinct()
        .toList();
  }

  /** Returns the files that no application loads as its own. */
  private List<SourceFile> findServable() {
    return all.stream()
        .filter(file -> !packaged.filesOf(modules.owning(file.path())).contains(file))
        .toList();
  }

  /** Returns the files that a client may get. That of orders-audit is no profile of orders. */
  private List<SourceFile> offeredTo(ApplicationModule client, List<String> names) {
    List<String> longer =
        modules.withSources().stream()
            .flatMap(module -> packagedClients.namesOf(module).stream())
            .filter(other ->
                !names.contains(other)
                    && names.stream().anyMatch(name -> other.startsWith(name + "-")))
            .toList();
    String ownSources = Folders.child(client.root(), "src/");
    return servable.get().stream()
        .filter(file ->
            !file.path().startsWith(ownSources)
                && longer.stream().noneMatch(other -> isOf(other, file)))
        .toList();
  }

  /**
   * Returns, for each location in turn, the files for all clients and those of {@code client}.
   *
   * @param variables those of the client's environment
   */
  List<AttachedFile> of(ApplicationModule client, Map<String, Value> variables) {
    ConfigClients clients = new ConfigClients(packaged, modules, variables);
    List<String> ofServer = nativeFolders(client, clients);
    List<String> folders = ofServer.isEmpty() ? namedFolders(client, clients) : ofServer;
    if (folders.isEmpty()) {
      return List.of();
    }
    List<String> names = clients.namesOf(client);
    List<SourceFile> offered = offeredTo(client, names);
    Loading loading = clients.bootstraps(client) ? Loading.ALWAYS : Loading.IMPORTED;
    List<String> stems =
        Stream.concat(clients.sharedNamesOf(client).stream(), names.stream()).distinct().toList();
    List<AttachedFile> served = new ArrayList<>();
    for (String folder : folders) {
      for (String stem : stems) {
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
    return profileOf(file, folder)
        .map(profile ->
            "application"
                + (folder.contains(PROFILE) && ending.startsWith(".") ? "-" + profile : "")
                + ending);
  }

  /** Returns what stands for the profile in a file's folder, if that is at {@code location}. */
  private static Optional<String> profileOf(SourceFile file, String location) {
    return Stream.of(file.folder().split("/"))
        .filter(profile -> location.replace(PROFILE, profile).equals(file.folder()))
        .findFirst();
  }

  /** Returns the ConfigMap that Spring Cloud Kubernetes serves to a module. */
  Optional<String> importedConfigMap(ApplicationModule module) {
    return Stream.concat(
            packaged.texts(module, "spring.cloud.kubernetes.config.name"),
            packaged.texts(module, "spring.application.name"))
        .findFirst()
        .filter(any -> packagedClients.imports(module, "kubernetes:"));
  }

  private Optional<ApplicationModule> nearestTo(ApplicationModule client) {
    return Folders.upwardsFrom(client.root()).stream()
        .map(folder -> servers.stream().filter(modules.applicationsIn(folder)::contains).toList())
        .filter(near -> !near.isEmpty())
        .findFirst()
        .filter(near -> near.size() == 1)
        .map(near -> near.get(0));
  }

  static boolean isOf(String stem, SourceFile file) {
    return file.name().startsWith(stem + ".") || file.name().startsWith(stem + "-");
  }

  /** A relative folder starts at the server's module or at one above it. */
  private List<String> foldersOf(ApplicationModule server, List<String> names) {
    List<String> locations = packaged.texts(server, LOCATIONS).toList();
    return (locations.isEmpty() ? DEFAULT_LOCATIONS : locations)
        .stream()
            .flatMap(each ->
                names.isEmpty()
                    ? Stream.of(each)
                    : names.stream().map(name -> each.replace("{application}", name)))
            .distinct()
            .map(LOCATION::matcher)
            .filter(Matcher::matches)
            .flatMap(location ->
                (location.group(1).equals("file:")
                        ? (locations.isEmpty()
                            ? List.of(server.root())
                            : Folders.upwardsFrom(server.root()))
                        : List.of(Folders.child(server.root(), "src/main/resources")))
                    .stream().flatMap(base -> Folders.resolve(base, location.group(2)).stream()))
            .toList();
  }
}
