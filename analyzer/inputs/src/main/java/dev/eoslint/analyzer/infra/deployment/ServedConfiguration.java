package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.AttachedFile.Loading;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.spring.RemoteSources;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that a Spring Cloud Config server serves from a folder of the repository.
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

  public ServedConfiguration(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.modules = modules;
    this.all =
        Stream.of(FileKind.YAML, FileKind.PROPERTIES)
            .flatMap(kind -> files.ofKind(kind).stream())
            .toList();
    this.packaged = new PackagedSettings(files, modules);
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
    return serverOf(client).stream()
        .anyMatch(server ->
            foldersOf(server, nameOf(client)).stream()
                .anyMatch(folder ->
                    all.stream()
                        .anyMatch(file ->
                            file.folder().equals(folder)
                                && !packaged.filesOf(server).contains(file))));
  }

  private Optional<ApplicationModule> serverOf(ApplicationModule client) {
    return nearestTo(client).filter(found -> !found.equals(client) && isClient(client));
  }

  /** Returns, for each location in turn, the files for all clients and those of {@code client}. */
  List<AttachedFile> of(ApplicationModule client) {
    Optional<ApplicationModule> server = serverOf(client);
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
            .filter(file ->
                !packaged.filesOf(server.get()).contains(file)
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
        .map(profile ->
            "application"
                + (folder.contains(PROFILE) && ending.startsWith(".") ? "-" + profile : "")
                + ending);
  }

  /** Returns the ConfigMap that Spring Cloud Kubernetes serves to a module. */
  Optional<String> importedConfigMap(ApplicationModule module) {
    return Stream.concat(
            packaged.texts(module, "spring.cloud.kubernetes.config.name"),
            packaged.texts(module, "spring.application.name"))
        .findFirst()
        .filter(any -> imports(module, "kubernetes:"));
  }

  private boolean imports(ApplicationModule module, String scheme) {
    return packaged.texts(module, RemoteSources.IMPORT).anyMatch(each -> each.contains(scheme));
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
    return packaged.texts(module, "spring.cloud.config.enabled").noneMatch("false"::equals)
        && (imports(module, "configserver:")
            || packaged.texts(module, "spring.cloud.config.uri").findAny().isPresent()
            || packaged
                .texts(module, "spring.cloud.config.discovery.enabled")
                .anyMatch("true"::equals));
  }

  private String nameOf(ApplicationModule module) {
    return Stream.concat(
            packaged.texts(module, "spring.cloud.config.name"),
            packaged.texts(module, "spring.application.name"))
        .findFirst()
        .orElse("application");
  }

  private static boolean isOf(String stem, SourceFile file) {
    return file.name().startsWith(stem + ".") || file.name().startsWith(stem + "-");
  }

  /** A relative folder starts at the server's module or at one above it. */
  private List<String> foldersOf(ApplicationModule server, String client) {
    List<String> locations = packaged.texts(server, LOCATIONS).toList();
    return (locations.isEmpty() ? DEFAULT_LOCATIONS : locations)
        .stream()
            .map(each -> LOCATION.matcher(each.replace("{application}", client)))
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
