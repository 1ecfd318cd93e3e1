package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts together what a client gets: the annotation's defaults, the common keys, one block, and the
 * annotation's overrides.
 *
 * <p>Micronaut names, orders and resolves its property files as Spring Boot does, and its
 * environments play the part of profiles, so both share one reader.
 */
final class ClientSettings {

  private static final String TOML = "io.micronaut.toml:micronaut-toml";

  /** Code that names one of these types can change any setting. */
  private static final List<String> CUSTOMIZERS =
      List.of(
          "AbstractKafkaConfiguration",
          "AbstractKafkaConsumerConfiguration",
          "AbstractKafkaProducerConfiguration",
          "KafkaConsumerConfiguration",
          "KafkaProducerConfiguration",
          "KafkaDefaultConfiguration",
          "DefaultProducerFactory");

  private final ModuleContext module;
  private final Deferred<Optional<UnreadSource>> unread = new Deferred<>(this::unreadSource);

  /**
   * Something that can add settings and is not read.
   *
   * @param site where properties from it are turned on; empty for code and files of the
   *     application, which are there to say something
   */
  private record UnreadSource(String name, Optional<Site> site) {}

  ClientSettings(ModuleContext module) {
    this.module = module;
  }

  SpringEnvironment environment() {
    return module.configurations().springEnvironment();
  }

  /**
   * Returns the configuration without an environment, and that of each environment that changes it.
   */
  List<ClientConfig> of(ClientRequest request, List<FrameworkDefault> defaults, Site client) {
    unread.get().ifPresent(source -> module.facts().addGap(gap(source, client)));
    List<ClientConfig> configs = new ArrayList<>();
    for (SpringProperties view : environment().views()) {
      ClientConfig config = in(view, request, defaults);
      if (configs.isEmpty() || !configs.get(0).settings().equals(config.settings())) {
        configs.add(config);
      }
    }
    return List.copyOf(configs);
  }

  KafkaProperties properties(SpringProperties view, ClientRole role) {
    return new KafkaProperties(view, role, module.constants());
  }

  private ClientConfig in(
      SpringProperties view, ClientRequest request, List<FrameworkDefault> defaults) {
    KafkaProperties properties = properties(view, request.role());
    Optional<String> block = blockOf(request, view, properties);
    List<Setting> settings = new ArrayList<>();
    List<IgnoredSetting> ignored = new ArrayList<>(properties.misplaced());
    if (block.isPresent()) {
      request.defaults().forEach(entry -> settings.add(entry.in(view)));
      settings.addAll(properties.common());
      settings.addAll(properties.block(block.get()));
      ignored.addAll(properties.notInheritedBy(block.get()));
    }
    request.overrides().forEach(entry -> settings.add(entry.in(view)));
    return new ClientConfig(
        request.role(),
        effective(settings),
        ignored,
        defaults,
        block.isPresent()
            && request.complete()
            && environment().complete()
            && unread.get().isEmpty(),
        view.profile(),
        Optional.empty(),
        block.map(name ->
            new KeyNaming(
                properties.fileOf(name).orElseGet(this::applicationFile),
                properties.prefix(name),
                Map.of())));
  }

  private static List<Setting> effective(List<Setting> settings) {
    Map<String, Setting> last = new LinkedHashMap<>();
    settings.forEach(setting -> last.put(setting.key(), setting));
    return List.copyOf(last.values());
  }

  /** Returns nothing if the name is decided at run time and could select any block. */
  private static Optional<String> blockOf(
      ClientRequest request, SpringProperties view, KafkaProperties properties) {
    Optional<Value> name = request.name().map(text -> text.in(view));
    if (name.isEmpty()
        || properties.blocks().stream().allMatch(KafkaProperties.DEFAULT_BLOCK::equals)) {
      return Optional.of(KafkaProperties.DEFAULT_BLOCK);
    }
    return name.flatMap(Value::text)
        .map(text -> properties.blockOf(text).orElse(KafkaProperties.DEFAULT_BLOCK));
  }

  private String applicationFile() {

    return environment().properties(Optional.empty()).all().stream()
        .map(property -> property.site().file())
        .filter(SpringEnvironment::reads)
        .findFirst()
        .orElse(
            Folders.child(
                module.unit().main().root(), "src/main/resources/application.properties"));
  }

  /**
   * A gap at a listener leaves its verdict open, whereas properties from outside are an assumption
   * of it.
   */
  private static CoverageGap gap(UnreadSource source, Site client) {
    return new CoverageGap(
        source.site().orElse(client),
        CoverageGap.Kind.UNRESOLVED_FACTORY,
        "Missing settings of %s were not checked: %s can add them."
            .formatted(source.site().isPresent() ? "the clients" : "this client", source.name()),
        "State the settings that bear on delivery in the application's YAML or properties file.");
  }

  private Optional<UnreadSource> unreadSource() {
    Optional<Site> distributed =
        environment().views().stream()
            .flatMap(view -> view.find("micronaut.config-client.enabled").stream())
            .filter(enabled -> enabled.value().text().filter("false"::equals).isEmpty())
            .map(SpringProperty::site)
            .findFirst();
    if (distributed.isPresent()) {
      return Optional.of(new UnreadSource("distributed configuration", distributed));
    } else if (module.dependencies().contains(TOML)) {
      return Optional.of(new UnreadSource("TOML files", Optional.empty()));
    }
    return Stream.concat(
            module.project().sources().files().stream()
                .filter(
                    file -> !file.test() && LibraryName.UNREAD_MICRONAUT_FILE.matches(file.name())),
            module.project().matteringContaining(CUSTOMIZERS).stream().filter(this::isMicronauts))
        .map(file -> new UnreadSource(file.name(), Optional.empty()))
        .findFirst();
  }

  private boolean isMicronauts(SourceFile file) {
    String text = module.project().contentOf(file);
    return text.contains(MicronautTypes.KAFKA + ".config.")
        || text.contains(MicronautTypes.KAFKA + ".DefaultProducerFactory");
  }
}
