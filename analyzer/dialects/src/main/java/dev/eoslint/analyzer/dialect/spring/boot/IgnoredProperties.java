package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the properties under {@code spring.kafka} that do not reach a client: Boot does not bind
 * them, or the application builds the factory from a map of its own.
 */
public final class IgnoredProperties {

  private static final String ROOT = "spring.kafka";

  /** The Kafka keys that people write as if they were Boot's, by their letters. */
  private static final Map<ClientRole, Map<String, String>> MEANT =
      Map.of(
          ClientRole.CONSUMER,
          ApiTables.pairs("boot-misplaced-consumer"),
          ClientRole.PRODUCER,
          ApiTables.pairs("boot-misplaced-producer"),
          ClientRole.STREAMS,
          ApiTables.pairs("boot-misplaced-streams"));

  private final ModuleContext module;
  private final Deferred<Set<String>> namedInCode = new Deferred<>(this::findNamesInCode);

  public IgnoredProperties(ModuleContext module) {
    this.module = module;
  }

  /** Adds to the configurations of a client the properties that do not reach it. */
  public void addTo(ClientFact client) {
    client.configure(
        client.configs().stream().map(config -> config.withIgnored(of(config))).toList());
  }

  private List<IgnoredSetting> of(ClientConfig config) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    List<ClientConfig> boot =
        switch (config.role()) {
          case CONSUMER -> BootSettings.consumers(environment);
          case PRODUCER -> BootSettings.producerProperties(environment);
          default -> List.of();
        };
    List<Setting> bound = boot.stream().flatMap(each -> each.settings().stream()).toList();
    boolean fromBoot = config.naming().isPresent();
    Stream<IgnoredSetting> dropped =
        bound.stream().filter(setting -> !fromBoot).map(IgnoredProperties::dropped);
    Stream<IgnoredSetting> unbound =
        environment.properties(config.profile()).under(ROOT).stream()
            .flatMap(property -> meant(property, config.role()).stream())
            .filter(setting ->
                !SpringNames.same(setting.spelling(), BootSettings.PREFIX)
                    && bound.stream().noneMatch(other -> other.site().equals(setting.site())))
            .filter(setting -> !isReadByCode(setting.spelling()))
            .map(setting ->
                new IgnoredSetting(
                    setting,
                    "Spring Boot has no property %s and ignores it.".formatted(setting.spelling()),
                    fromBoot));
    return Stream.concat(dropped, unbound)
        .filter(ignored -> !config.mentions(ignored.setting().key()))
        .toList();
  }

  private static IgnoredSetting dropped(Setting setting) {
    return new IgnoredSetting(
        setting,
        "%s does not apply to a factory that the application builds from its own map."
            .formatted(setting.spelling()),
        false);
  }

  private static Optional<Setting> meant(SpringProperty property, ClientRole role) {
    int start =
        LibraryName.BOOT_CLIENT_GROUP.matches(property.key()) ? property.key().indexOf('.') + 1 : 0;
    String letters = Words.withoutSeparators(property.key().substring(start));
    return Optional.ofNullable(MEANT.getOrDefault(role, Map.of()).get(letters))
        .filter(key -> role == ClientRole.STREAMS || !property.key().startsWith("streams."))
        .map(key ->
            new Setting(
                key,
                BootValues.convert(key, property.value()),
                property.site(),
                ROOT + "." + property.key(),
                false));
  }

  /** A placeholder names the property itself, {@code @ConfigurationProperties} a prefix of it. */
  private boolean isReadByCode(String name) {
    return namedInCode.get().stream().anyMatch(Words.withoutSeparators(name)::startsWith);
  }

  private Set<String> findNamesInCode() {
    JavaProject project = module.project();
    return project.filesContaining("spring").stream()
        .flatMap(file -> LibraryName.BOOT_PROPERTY_IN_CODE.partsOf(project.contentOf(file)))
        .map(Words::withoutSeparators)
        .collect(Collectors.toSet());
  }
}
