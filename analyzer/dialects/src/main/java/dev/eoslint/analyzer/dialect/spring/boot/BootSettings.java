package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.RemoteSources;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What Spring Boot makes of {@code spring.kafka.*}: common properties are overridden by the fields
 * of a role, and those by the role's free properties ({@code KafkaProperties} of Spring Boot).
 */
public final class BootSettings {

  static final String SERVERS = "spring.kafka.bootstrap-servers";
  static final String COMMON = "spring.kafka.properties";
  private static final String ISOLATION = "isolation.level";
  private static final String MAX_POLL_INTERVAL = "max.poll.interval.ms";
  private static final String TRANSACTIONAL_ID = "transactional.id";
  private static final String PRODUCER = "spring.kafka.producer";
  private static final String TEMPLATE_PREFIX = "spring.kafka.template.transaction-id-prefix";
  public static final String PREFIX = PRODUCER + ".transaction-id-prefix";
  private static final String LISTENER_TYPE = "spring.kafka.listener.type";

  public static final FrameworkDefault CONTAINER_AUTO_COMMIT =
      new FrameworkDefault(
          "enable.auto.commit",
          "false",
          "Spring's listener container sets it when the application does not");

  public static final FrameworkDefault BOOT_ISOLATION =
      new FrameworkDefault(
          ISOLATION, "read_uncommitted", "Spring Boot writes it into every consumer");

  private static final Map<String, String> CONSUMER_FIELDS =
      ApiTables.pairs("boot-consumer-fields");

  private static final Map<String, String> PRODUCER_FIELDS =
      ApiTables.pairs("boot-producer-fields");

  private static final Map<String, String> STREAMS_FIELDS = ApiTables.pairs("boot-streams-fields");

  private static final String STREAMS = "spring.kafka.streams";
  private static final String GUARANTEE = "processing.guarantee";

  private BootSettings() {}

  /** Returns the configuration that Boot gives to consumers, once for each profile. */
  public static List<ClientConfig> consumers(SpringEnvironment environment) {
    return environment.views().stream().map(view -> consumer(view, environment)).toList();
  }

  /** Returns what {@code buildProducerProperties} holds, once for each profile: not the prefix. */
  public static List<ClientConfig> producerProperties(SpringEnvironment environment) {
    return environment.views().stream().map(view -> producer(view, environment)).toList();
  }

  /** Returns the configuration of Boot's own producer factory, with its prefix as the id. */
  public static List<ClientConfig> producers(SpringEnvironment environment) {
    return environment.views().stream()
        .map(view -> withPrefix(producer(view, environment), view))
        .toList();
  }

  private static ClientConfig withPrefix(ClientConfig config, SpringProperties view) {
    Map<String, String> fields = new LinkedHashMap<>(PRODUCER_FIELDS);
    fields.put("transaction-id-prefix", TRANSACTIONAL_ID);
    return config
        .withSettings(
            view
                .find(PREFIX)
                .map(prefix -> setting(TRANSACTIONAL_ID, prefix, prefix.key()))
                .stream()
                .toList())
        .withNaming(naming(view, PRODUCER, fields));
  }

  private static ClientConfig producer(SpringProperties view, SpringEnvironment environment) {
    return new ClientConfig(
            ClientRole.PRODUCER,
            withCommonServers(settings(view, PRODUCER, PRODUCER_FIELDS, List.of()), view),
            List.of(),
            List.of(),
            isComplete(view, environment),
            view.profile(),
            Optional.empty())
        .withNaming(naming(view, PRODUCER, PRODUCER_FIELDS));
  }

  /**
   * Returns the configuration that Boot gives to Kafka Streams, once for each profile; nothing when
   * the files say nothing of it.
   */
  public static List<ClientConfig> streams(SpringEnvironment environment) {
    return environment.views().stream()
        .filter(BootSettings::configuresStreams)
        .map(view ->
            streams(
                    withCommonServers(settings(view, STREAMS, STREAMS_FIELDS, List.of()), view),
                    environment.complete(),
                    view)
                .withNaming(naming(view, STREAMS, STREAMS_FIELDS)))
        .toList();
  }

  /** Returns what {@code buildAdminProperties} holds, once for each profile. */
  static List<ClientConfig> admins(SpringEnvironment environment) {
    return environment.views().stream()
        .map(view ->
            new ClientConfig(
                ClientRole.ADMIN,
                withCommonServers(settings(view, "spring.kafka.admin", Map.of(), List.of()), view),
                List.of(),
                List.of(),
                isComplete(view, environment),
                view.profile(),
                Optional.empty()))
        .toList();
  }

  private static List<Setting> withCommonServers(List<Setting> own, SpringProperties view) {
    List<Setting> settings = new ArrayList<>();
    view.find(SERVERS)
        .map(property -> setting("bootstrap.servers", property, property.key()))
        .ifPresent(settings::add);
    settings.addAll(own);
    return settings;
  }

  private static boolean configuresStreams(SpringProperties view) {
    return !view.under(STREAMS).isEmpty()
        || view.under(COMMON).stream().anyMatch(property -> property.key().equals(GUARANTEE));
  }

  /** Returns what Boot's properties set for the clients of {@code role} in one profile. */
  public static List<Setting> settingsOf(ClientRole role, SpringProperties view) {
    return withCommonServers(
        switch (role) {
          case CONSUMER ->
              settings(view, "spring.kafka.consumer", CONSUMER_FIELDS, List.of(ISOLATION));
          case PRODUCER -> settings(view, PRODUCER, PRODUCER_FIELDS, List.of());
          default -> settings(view, STREAMS, STREAMS_FIELDS, List.of());
        },
        view);
  }

  private static ClientConfig streams(
      List<Setting> settings, boolean complete, SpringProperties view) {
    return new ClientConfig(
        ClientRole.STREAMS,
        settings,
        List.of(),
        List.of(),
        complete,
        view.profile(),
        Optional.empty());
  }

  /** Returns the first place that sets something for Boot's producers alone, if there is one. */
  public static Optional<Site> producerSite(SpringEnvironment environment) {
    return environment.firstSiteUnder(PRODUCER);
  }

  /** Returns the first place that sets something for Boot's consumers or listeners alone. */
  public static Optional<Site> consumerSite(SpringEnvironment environment) {
    return environment
        .firstSiteUnder("spring.kafka.consumer")
        .or(() -> environment.firstSiteUnder("spring.kafka.listener"))
        .or(() ->
            environment.views().stream()
                .flatMap(view -> deadIsolation(view).stream())
                .map(ignored -> ignored.setting().site())
                .findFirst());
  }

  /**
   * Returns those of {@code configs} in whose profile Boot defines its transaction manager, or else
   * all.
   */
  public static List<ClientConfig> inTransactionalProfiles(
      List<ClientConfig> configs, SpringEnvironment environment) {
    List<ClientConfig> transactional =
        configs.stream()
            .filter(config -> hasManager(environment.properties(config.profile())))
            .toList();
    return transactional.isEmpty() ? configs : transactional;
  }

  /** Returns the first place that sets anything under {@code spring.kafka}. */
  public static Optional<Site> firstSite(SpringEnvironment environment) {
    return environment.firstSiteUnder("spring.kafka");
  }

  /** Returns the settings of a consumer whose auto-commit no container turns off. */
  public static ClientConfig withoutContainer(ClientConfig config) {
    return new ClientConfig(
        config.role(),
        config.settings(),
        config.ignored(),
        config.frameworkDefaults().stream()
            .filter(each -> !each.equals(CONTAINER_AUTO_COMMIT))
            .toList(),
        config.complete(),
        config.profile(),
        config.beginning(),
        config.naming(),
        config.unreadSource(),
        config.unseen());
  }

  private static ClientConfig consumer(SpringProperties view, SpringEnvironment environment) {
    return new ClientConfig(
            ClientRole.CONSUMER,
            settingsOf(ClientRole.CONSUMER, view),
            deadIsolation(view),
            List.of(CONTAINER_AUTO_COMMIT, BOOT_ISOLATION),
            isComplete(view, environment),
            view.profile(),
            Optional.empty())
        .withNaming(naming(view, "spring.kafka.consumer", CONSUMER_FIELDS));
  }

  private static KeyNaming naming(SpringProperties view, String role, Map<String, String> fields) {
    Map<String, String> dedicated = new LinkedHashMap<>();
    fields.forEach((field, key) -> dedicated.put(key, role + "." + field));
    // Boot has this field only since 3.5, while the free property works in every version.
    dedicated.remove(MAX_POLL_INTERVAL);
    return new KeyNaming(mainFile(view), role + ".properties.", dedicated);
  }

  /**
   * Returns the file that a new property belongs in. A line in the file of one profile would miss
   * the others, and one in a library or in a server's shared file would reach other services.
   */
  public static String mainFile(SpringProperties view) {
    return servedFile(view).orElseGet(() -> packagedFile(view));
  }

  /** Returns the service's own file on a config server, if that has settings for Kafka. */
  private static Optional<String> servedFile(SpringProperties view) {
    return view.find("spring.cloud.config.name")
        .or(() -> view.find("spring.application.name"))
        .flatMap(name -> name.value().textByDefault())
        .filter(name -> !name.equals("application") && asksConfigServer(view))
        .flatMap(name ->
            view.under("spring.kafka").stream()
                .map(property -> property.site().file())
                .filter(file -> Folders.name(file).startsWith(name + "."))
                .filter(view.files()::contains)
                .findFirst());
  }

  private static boolean asksConfigServer(SpringProperties view) {
    return !view.under("spring.cloud.config").isEmpty()
        || Stream.concat(
                view.find(RemoteSources.IMPORT).stream(), view.under(RemoteSources.IMPORT).stream())
            .map(SpringProperty::value)
            .anyMatch(
                value -> value.textByDefault().orElseGet(value::display).contains("configserver:"));
  }

  private static String packagedFile(SpringProperties view) {
    List<String> folders = view.files().stream().map(Folders::parent).toList();
    return view.writtenUnder("spring").stream()
        .map(property -> property.site().file())
        .filter(file -> Folders.name(file).startsWith("application"))
        .max(
            Comparator.comparing((String file) -> !Folders.name(file).contains("-"))
                .thenComparing(file -> Folders.parent(file).endsWith("resources"))
                .thenComparing(file -> folders.indexOf(Folders.parent(file)))
                .thenComparing(Comparator.naturalOrder()))
        .orElse("application.properties");
  }

  /** A service without a key for Kafka has Boot's defaults; a library gets its user's settings. */
  private static boolean isComplete(SpringProperties view, SpringEnvironment environment) {
    return environment.complete()
        && (environment.isLaunched() || !view.under("spring.kafka").isEmpty());
  }

  /**
   * Returns what {@code KafkaProperties} build that the application binds to {@code prefix}, once
   * for each profile.
   */
  static List<ClientConfig> under(
      String prefix, String group, ClientRole role, SpringEnvironment environment) {
    Map<String, String> fields =
        switch (role) {
          case CONSUMER -> CONSUMER_FIELDS;
          case PRODUCER -> PRODUCER_FIELDS;
          default -> STREAMS_FIELDS;
        };
    return environment.views().stream()
        .map(view ->
            new ClientConfig(
                role,
                settings(view, prefix + ".properties", group, fields, List.of(ISOLATION)),
                List.of(),
                List.of(),
                environment.complete() && !view.under(prefix).isEmpty(),
                view.profile(),
                Optional.empty()))
        .toList();
  }

  private static List<Setting> settings(
      SpringProperties view, String role, Map<String, String> fields, List<String> overwritten) {
    return settings(view, COMMON, role, fields, overwritten);
  }

  private static List<Setting> settings(
      SpringProperties view,
      String common,
      String role,
      Map<String, String> fields,
      List<String> overwritten) {
    List<Setting> settings = new ArrayList<>();
    for (SpringProperty property : view.under(common)) {
      if (!overwritten.contains(property.key())) {
        settings.add(setting(property.key(), property, common + "." + property.key()));
      }
    }
    fields.forEach((field, key) ->
        view.find(role + "." + field)
            .ifPresent(property ->
                settings.add(
                    new Setting(
                        key,
                        BootValues.convert(key, property.value()),
                        property.site(),
                        property.spelling(),
                        false))));
    for (SpringProperty property : view.under(role + ".properties")) {
      settings.add(setting(property.key(), property, role + ".properties." + property.key()));
    }
    return settings;
  }

  private static Setting setting(String key, SpringProperty property, String spelling) {
    return new Setting(key, property.value(), property.site(), spelling, false);
  }

  /** Returns the isolation level among the common properties, which no consumer gets. */
  public static List<IgnoredSetting> deadIsolation(SpringProperties view) {
    return view.under(COMMON).stream()
        .filter(property -> property.key().equals(ISOLATION))
        .map(property ->
            new IgnoredSetting(
                setting(ISOLATION, property, COMMON + "." + ISOLATION),
                "Spring Boot overrides spring.kafka.properties.isolation.level with its"
                    + " consumer default.",
                true))
        .toList();
  }

  /** Returns the prefixes of Boot's template, one for each place that sets one. */
  public static List<TransactionalIdentity> identitiesOfTemplate(SpringEnvironment environment) {
    return environment.views().stream()
        .flatMap(view -> view.find(TEMPLATE_PREFIX).stream())
        .map(property -> new TransactionalIdentity(property.value(), property.site(), true))
        .distinct()
        .toList();
  }

  /** Returns whether Boot defines its Kafka transaction manager in this view. */
  public static boolean hasManager(SpringProperties view) {
    return view.find(PREFIX).isPresent();
  }

  /** Returns whether Boot lets listeners take all records of a poll at once in every view. */
  public static boolean listensInBatches(SpringEnvironment environment) {
    return environment.views().stream()
        .allMatch(view ->
            view.find(LISTENER_TYPE)
                .flatMap(type -> type.value().text())
                .filter("batch"::equalsIgnoreCase)
                .isPresent());
  }

  /** Returns the first setting that makes Boot define its Kafka transaction manager. */
  public static Optional<Site> prefixSite(SpringEnvironment environment) {
    return environment.views().stream()
        .flatMap(view -> view.find(PREFIX).stream())
        .map(property -> property.site())
        .findFirst();
  }

  /** Returns whether Boot defines its Kafka transaction manager in any view. */
  public static boolean hasManager(SpringEnvironment environment) {
    return environment.views().stream().anyMatch(BootSettings::hasManager);
  }
}
