package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.AttachedFile.Loading;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.VariableReads;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.Environment;
import dev.eoslint.analyzer.infra.deployment.PackagedSettings;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the main settings that a client gets from a mounted file which Spring Boot is only presumed
 * to load. Such a file shows what its author meant, but proves nothing.
 */
record PresumedFiles(Workspace workspace, Deployments deployments, KafkaApplication application) {

  /** Returns the main settings whose values depend on a file that may not be loaded. */
  List<UnattachedSetting> settings() {
    return deployments.environments().keySet().stream()
        .flatMap(module ->
            deployments
                .environmentsOf(module)
                .flatMap(environment -> decisiveEntries(module, environment))
                .flatMap(entry ->
                    settingsMadeFrom(entry.site(), module)
                        .map(setting -> unproven(setting, entry.site(), module))))
        .distinct()
        .toList();
  }

  /** Returns the entries whose values would not apply if their mounted file were not loaded. */
  private Stream<ConfigEntry> decisiveEntries(ApplicationModule module, Environment environment) {
    Deferred<SpringEnvironment> proven =
        new Deferred<>(() -> withoutPresumption(module, environment));
    return environment.attached().stream()
        .filter(file -> file.loading() == Loading.PRESUMED && SpringEnvironment.reads(file.name()))
        .flatMap(file -> file.content().entries())
        .filter(entry -> settingsMadeFrom(entry.site(), module).findAny().isPresent())
        .filter(entry ->
            !proven.get().views().stream()
                .allMatch(view -> view.has(entry) || restatesDefault(entry, view, module)));
  }

  /** Returns whether an entry turns auto-commit off, as Spring's containers do without it. */
  private boolean restatesDefault(
      ConfigEntry entry, SpringProperties without, ApplicationModule module) {
    return settingsMadeFrom(entry.site(), module).allMatch(MainSetting.AUTO_COMMIT::equals)
        && OutsideValue.isSafe(MainSetting.AUTO_COMMIT, entry.value())
        && without.all().stream()
            .flatMap(each -> MainSetting.namedIn(each.key()))
            .noneMatch(MainSetting.AUTO_COMMIT::equals)
        && MainSetting.namedIn(entry.key()).anyMatch(MainSetting.AUTO_COMMIT::equals)
        && application.flows().stream()
            .filter(flow -> flow.module().equals(module) && flow.consumer().isPresent())
            .allMatch(flow -> flow.origin().kind() == Flow.Kind.LISTENER);
  }

  private SpringEnvironment withoutPresumption(ApplicationModule module, Environment environment) {
    SpringEnvironment all =
        SpringEnvironment.of(
            new PackagedSettings(workspace.configuration(), workspace.modules())
                .filesOf(module).stream()
                    .flatMap(file -> workspace.configuration().read(file).stream())
                    .toList(),
            environment.attached().stream()
                .map(file ->
                    file.loading() == Loading.PRESUMED
                        ? new AttachedFile(
                            file.name(), file.folder(), Loading.IF_NAMED, file.content())
                        : file)
                .toList(),
            environment.variables(),
            new VariableReads());
    return all.withActiveProfiles(
        environment.activation().profilesIn(all.properties(Optional.empty())));
  }

  private Stream<MainSetting> settingsMadeFrom(Site place, ApplicationModule module) {
    Stream<MainSetting> ofClients =
        application.clients().stream()
            .filter(client -> client.module().equals(module))
            .flatMap(client -> client.configs().stream())
            .flatMap(config -> config.settings().stream())
            .filter(each -> each.site().equals(place) || each.value().origins().contains(place))
            .flatMap(each -> MainSetting.namedIn(each.key()));
    Stream<MainSetting> ofIds =
        application.producers().stream()
            .filter(producer -> producer.module().equals(module))
            .flatMap(producer -> producer.identities().stream())
            .filter(id -> id.value().origins().contains(place))
            .map(id -> MainSetting.TRANSACTIONAL_ID);
    return Stream.concat(ofClients, ofIds).distinct();
  }

  private static UnattachedSetting unproven(
      MainSetting setting, Site site, ApplicationModule module) {
    return new UnattachedSetting(
        setting,
        site,
        Set.of(module),
        true,
        "This decides %s only if Spring Boot searches the folder that it is mounted in, which no file shows."
            .formatted(setting.key()),
        "State the container's 'workingDir', or name the folder in SPRING_CONFIG_ADDITIONAL_LOCATION.",
        UnattachedSetting.Basis.PRESUMED);
  }
}
