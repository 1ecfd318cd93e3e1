package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.infra.deployment.ConfigClients;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.PackagedSettings;
import dev.eoslint.analyzer.infra.deployment.ServedConfiguration;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    return deployments
        .environmentsOf(module)
        .map(each -> new ConfigClients(packaged, workspace.modules(), each.variables()))
        .flatMap(clients -> clients.importOf(module).stream())
        .findFirst();
  }

  /** Returns whether the user names a file, or the repository has one that the server gives. */
  private boolean hasServedFiles(ApplicationModule module) {
    return deployments.stated().stream().anyMatch(file -> file.entry().covers(module))
        || deployments
            .environmentsOf(module)
            .flatMap(each -> each.attached().stream())
            .anyMatch(AttachedFile::isFetched);
  }
}
