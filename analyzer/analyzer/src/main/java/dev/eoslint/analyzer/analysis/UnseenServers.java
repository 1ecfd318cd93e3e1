package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.AttachedFile.Loading;
import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.spring.RemoteSources;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.PackagedSettings;
import dev.eoslint.analyzer.infra.deployment.ServedConfiguration;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the applications that show no transactional id, and get settings from a server whose files
 * are out of view. One property there turns transactions on.
 */
record UnseenServers(
    Workspace workspace,
    Deployments deployments,
    KafkaApplication application,
    List<Endpoint> endpoints) {
  /** Returns one place for each such application, other than those of {@code accounted}. */
  List<UnattachedSetting> except(Set<ApplicationModule> accounted) {
    Modules modules = workspace.modules();
    List<ApplicationModule> open =
        modules.withSources().stream()
            .filter(module -> modules.applications().contains(module) || modules.isService(module))
            .filter(module -> !accounted.contains(module) && mayGetId(modules.deployedWith(module)))
            .toList();
    if (open.isEmpty()) {
      return List.of();
    }
    PackagedSettings packaged = new PackagedSettings(workspace.configuration(), modules);
    ServedConfiguration served = new ServedConfiguration(workspace.configuration(), modules);
    return open.stream()
        .flatMap(module ->
            importOf(module, packaged)
                .filter(any -> !served.isInViewFor(module) && !hasServedFiles(module))
                .stream()
                .map(site ->
                    new UnattachedSetting(
                        MainSetting.TRANSACTIONAL_ID,
                        site,
                        Set.of(module),
                        !sends(modules.deployedWith(module)),
                        "This gets settings from a server whose files were not read, so whether the application uses Kafka transactions is not known.",
                        "Name the file that the server gives production under 'configuration' in .eoslint.yml, or with --configuration.",
                        UnattachedSetting.Basis.OUT_OF_VIEW)))
        .toList();
  }

  /**
   * Returns whether no producer has an id, and one takes settings from outside the code. Where none
   * is seen, a consumer shows whether Boot makes the clients.
   */
  private boolean mayGetId(List<ApplicationModule> parts) {
    List<Producer> producers = ofModules(application.producers(), parts);
    List<? extends Client> telling =
        producers.isEmpty() ? ofModules(application.consumers(), parts) : producers;
    return producers.stream().allMatch(each -> each.identities().isEmpty())
        && (telling.isEmpty()
            ? sends(parts)
            : telling.stream()
                .flatMap(client -> client.configs().stream())
                .anyMatch(config -> config.naming().isPresent() || !config.complete()));
  }

  /** Returns whether there is a send. Without one, nobody has a reason to turn transactions on. */
  private boolean sends(List<ApplicationModule> parts) {
    return !ofModules(application.producers(), parts).isEmpty()
        || endpoints.stream()
            .anyMatch(each ->
                !each.role().consumes()
                    && each.broker() == Endpoint.Broker.KAFKA
                    && parts.contains(workspace.modules().owning(each.site().file())));
  }

  private static <T extends Client> List<T> ofModules(
      List<T> clients, List<ApplicationModule> parts) {
    return clients.stream().filter(each -> parts.contains(each.module())).toList();
  }

  private Optional<Site> importOf(ApplicationModule module, PackagedSettings packaged) {
    List<ConfigDocument> documents = packaged.documentsOf(module);
    Stream<Site> ofVariables =
        deployments
            .environmentsOf(module)
            .flatMap(each -> each.variables().entrySet().stream())
            .filter(each -> Words.joined(each.getKey()).equals(Words.joined(RemoteSources.IMPORT)))
            .map(Map.Entry::getValue)
            .filter(
                value -> RemoteSources.namesServer(value.textByDefault().orElseGet(value::display)))
            .flatMap(value -> value.innermostOrigin().stream());
    // With a bootstrap file, the client asks its default address without any property.
    Stream<Site> ofBootstrap =
        documents.stream()
            .filter(document -> Folders.name(document.path()).startsWith("bootstrap"))
            .filter(any ->
                workspace
                    .modules()
                    .dependenciesOf(module)
                    .contains("org.springframework.cloud:spring-cloud-starter-config"))
            .map(document -> Site.startOf(document.path()));
    boolean turnedOff =
        packaged.texts(module, "spring.cloud.config.enabled").anyMatch("false"::equals);
    return documents.stream()
        .flatMap(RemoteSources::usedByDefault)
        .filter(entry ->
            !(turnedOff
                && (entry.value().contains("configserver:")
                    || entry.key().startsWith("spring.cloud.config."))))
        .map(ConfigEntry::site)
        .findFirst()
        .or(ofVariables::findFirst)
        .or(() -> ofBootstrap.filter(any -> !turnedOff).findFirst());
  }

  /**
   * Returns whether the user names a file, a server of the repository has one, or one lies there
   * under the name that a server looks for. Such a file is searched like any other.
   */
  private boolean hasServedFiles(ApplicationModule module) {
    return deployments.stated().stream().anyMatch(file -> file.entry().covers(module))
        || deployments
            .environmentsOf(module)
            .flatMap(each -> each.attached().stream())
            .anyMatch(
                file -> file.loading() == Loading.IMPORTED || file.loading() == Loading.ALWAYS)
        || Stream.of(FileKind.YAML, FileKind.PROPERTIES)
            .flatMap(kind -> workspace.configuration().ofKind(kind).stream())
            .filter(file -> isNamedFor(module, file))
            .flatMap(workspace.configuration()::documents)
            .flatMap(document -> document.entries().stream())
            .anyMatch(entry -> entry.key().startsWith("spring."));
  }

  private static boolean isNamedFor(ApplicationModule module, SourceFile file) {
    return !SpringEnvironment.reads(file.name())
        && module.names().stream()
            .anyMatch(name ->
                file.name().startsWith(name + ".")
                    || (file.name().startsWith(name + "-")
                        && Environments.isProduction(file.name().substring(name.length()))));
  }
}
