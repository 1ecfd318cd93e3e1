package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.spring.RemoteSources;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.Modules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether an application asks a server for its settings, and under which names.
 *
 * @param variables those of its deployment, which override the packaged files
 */
public record ConfigClients(
    PackagedSettings packaged, Modules modules, Map<String, Value> variables) {
  private static final String CONFIG = "spring.cloud.config.";
  private static final String SCHEME = "configserver:";
  private static final String NACOS = "nacos:";

  /** Returns the place that makes a module ask a server of any kind. */
  public Optional<Site> importOf(ApplicationModule module) {
    List<ConfigDocument> documents = packaged.documentsOf(module);
    boolean turnedOff = isTurnedOff(module);
    return documents.stream()
        .flatMap(RemoteSources::usedByDefault)
        .filter(entry ->
            !(turnedOff && (entry.value().contains(SCHEME) || entry.key().startsWith(CONFIG))))
        .map(ConfigEntry::site)
        .findFirst()
        .or(() ->
            variable(RemoteSources.IMPORT)
                .filter(value -> RemoteSources.namesServer(textOf(value)))
                .flatMap(Value::innermostOrigin))
        .or(() -> bootstrapFile(module).filter(any -> !turnedOff));
  }

  /**
   * Returns whether a module is a client of Spring Cloud Config. With the starter, it only starts
   * if something names the server, perhaps a deployment that is out of view.
   */
  boolean asksCloudConfig(ApplicationModule module) {
    return !isTurnedOff(module)
        && (imports(module, SCHEME)
            || texts(module, CONFIG + "uri").findAny().isPresent()
            || texts(module, CONFIG + "discovery.enabled").anyMatch("true"::equals)
            || hasStarter(module));
  }

  boolean imports(ApplicationModule module, String scheme) {
    return texts(module, RemoteSources.IMPORT).anyMatch(each -> each.contains(scheme));
  }

  /** Returns whether the bootstrap context fetches the settings, which then override all files. */
  boolean bootstraps(ApplicationModule module) {
    return texts(module, RemoteSources.IMPORT).noneMatch(RemoteSources::namesServer)
        && importOf(module).isPresent();
  }

  /**
   * Returns the names by which the server finds a module's own files, later ones winning. A name
   * that the build fills in is taken to be the module's.
   */
  List<String> namesOf(ApplicationModule module) {
    List<String> names = texts(module, CONFIG + "name").toList();
    return (names.isEmpty() ? texts(module, "spring.application.name").limit(1) : names.stream())
        .flatMap(name ->
            name.contains("@") || name.contains("${")
                ? module.names().stream().sorted()
                : Stream.of(name))
        .distinct()
        .toList();
  }

  /** Returns the names of the files that a module asks for besides its own, without endings. */
  List<String> sharedNamesOf(ApplicationModule module) {
    return asksCloudConfig(module)
        ? List.of("application")
        : texts(module, RemoteSources.IMPORT)
            .filter(location -> location.contains(NACOS))
            .map(location -> location.substring(location.indexOf(NACOS) + NACOS.length()))
            .map(id -> id.replaceFirst("(?:\\.(?:ya?ml|properties))?(?:\\?.*)?$", ""))
            .toList();
  }

  private boolean isTurnedOff(ApplicationModule module) {
    return texts(module, CONFIG + "enabled").anyMatch("false"::equals);
  }

  /** Returns the file with which the client asks its default address without any property. */
  private Optional<Site> bootstrapFile(ApplicationModule module) {
    return packaged.documentsOf(module).stream()
        .filter(document -> Folders.name(document.path()).startsWith("bootstrap"))
        .filter(any -> hasStarter(module))
        .map(document -> Site.startOf(document.path()))
        .findFirst();
  }

  private boolean hasStarter(ApplicationModule module) {
    return modules
        .dependenciesOf(module)
        .contains("org.springframework.cloud:spring-cloud-starter-config");
  }

  /** Returns the items of a property. Imports add up, while other variables replace the files. */
  private Stream<String> texts(ApplicationModule module, String property) {
    Optional<Value> variable = variable(property);
    return Stream.concat(
        variable.stream().flatMap(value -> SpringNames.itemsOf(textOf(value)).stream()),
        variable.isEmpty() || property.equals(RemoteSources.IMPORT)
            ? packaged.texts(module, property)
            : Stream.empty());
  }

  private Optional<Value> variable(String property) {
    return variables.entrySet().stream()
        .filter(each -> Words.joined(each.getKey()).equals(Words.joined(property)))
        .min(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue);
  }

  private static String textOf(Value value) {
    return value.textByDefault().orElseGet(value::display);
  }
}
