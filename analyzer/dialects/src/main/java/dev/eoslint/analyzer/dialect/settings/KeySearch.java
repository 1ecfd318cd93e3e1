package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.environment.VariableSearch;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The fallback for a setting that could not be traced to its client: if all {@link Definitions} of
 * the key in the application agree, the client is assumed to get that value.
 */
final class KeySearch {
  private static final String ISOLATION = "isolation.level";
  private static final String AUTO_COMMIT = "enable.auto.commit";

  private final ModuleContext module;
  private final ClientUse use;
  private final Restatements restatements;
  private final Definitions definitions;

  KeySearch(
      ModuleContext module, ClientUse use, Restatements restatements, Definitions definitions) {
    this.module = module;
    this.use = use;
    this.restatements = restatements;
    this.definitions = definitions;
  }

  /**
   * Makes that assumption for the producers, and for the consumers other than those created at
   * {@code paired}.
   */
  void assumeBeside(Set<Site> paired) {
    FactCollector facts = module.facts();
    List<ClientFact> created = facts.consumers();
    // A consumer from a library's factory is only known by its poll.
    Stream<ClientFact> unseen =
        facts.pipelines().stream()
            .filter(each -> each.hasTransaction() && each.consumer().isEmpty() && created.isEmpty())
            .map(PipelineFact::entry)
            .distinct()
            .map(poll ->
                new ClientFact(
                    poll,
                    Framework.KAFKA_CLIENTS,
                    List.of(ClientConfig.unknown(ClientRole.CONSUMER))));
    for (ClientFact consumer : Stream.concat(created.stream(), unseen).toList()) {
      if (use.users().containsKey(consumer.creation()) && !paired.contains(consumer.creation())) {
        assume(consumer, AUTO_COMMIT, "true");
        assume(consumer, ISOLATION, "read_uncommitted");
      }
    }
    if (hasTransactionWithLostId()
        && !restatements.hasBuilderStepFor(UnusedSettings.TRANSACTIONAL_ID)) {
      assumeId();
    }
  }

  private boolean hasTransactionWithLostId() {
    FactCollector facts = module.facts();
    boolean transacts =
        !facts.scopes().isEmpty()
            || facts.seen(EvidentTransaction.class).stream()
                .anyMatch(each -> each.reach() == EvidentTransaction.Reach.RUN);
    // A plain producer beside it, as for metrics, says nothing about the id.
    return transacts
        && facts.producers().stream()
            .allMatch(producer ->
                isLost(producer, UnusedSettings.TRANSACTIONAL_ID)
                    || (producer.identities().isEmpty()
                        && facts.scopes().stream()
                            .flatMap(scope -> scope.producer().stream())
                            .noneMatch(producer::isSameClient)));
  }

  private void assume(ClientFact consumer, String key, String byDefault) {
    if (!isLost(consumer, key) || !keepsItsSettings()) {
      return;
    }
    List<Setting> all = definitions.of(key);
    if (!all.stream()
            .allMatch(each ->
                each.value().textByDefault().filter(byDefault::equalsIgnoreCase).isPresent())
        || (key.equals(ISOLATION) && asksForCommittedRecords())
        || restatements.hasBuilderStepFor(key)) {
      return;
    }
    ClientConfig own = consumer.configs().get(0);
    SpentSettings spent = new SpentSettings(module.project(), module.facts());
    Predicate<Setting> mayReach =
        each ->
            isStray(each)
                && !spent.isForAnother(each.site(), consumer.creation(), consumer.configs());
    List<Setting> stray = all.stream().filter(mayReach).toList();

    // Kafka's default does not count where a container may replace it, in settings that are not
    // seen.
    boolean mayBeReplaced =
        key.equals(AUTO_COMMIT)
            && consumer.framework().managesClients()
            && own.settings().isEmpty();
    // Without a sign that the repository has this consumer's settings, they come from elsewhere.
    if (stray.isEmpty()
        && !mayBeReplaced
        && !own.mentions(key)
        && (MergedSettings.areOwnWithOverrides(own)
            || isTransactionalAndMadeHere(consumer)
            || definitions.of(UnusedSettings.GROUP_ID).stream().anyMatch(mayReach))) {
      see(
          consumer,
          key,
          new ClientFact(consumer.creation(), consumer.framework(), List.of(withDefaults(own))));
    }
    stray.forEach(setting -> see(consumer, key, alone(ClientRole.CONSUMER, setting)));
  }

  /**
   * Returns whether a transactional pipeline uses the consumer, and the application itself builds
   * its settings. They may be merged with an unread file or call, but do not come from one.
   */
  private boolean isTransactionalAndMadeHere(ClientFact consumer) {
    ClientConfig own = consumer.configs().get(0);
    return own.unseen().stream().allMatch(UnseenInput::merged)
        && (consumer.framework().managesClients()
            || !definitions.of(UnusedSettings.GROUP_ID).isEmpty())
        && module.facts().pipelines().stream()
            .filter(PipelineFact::hasTransaction)
            // A consumer whose creation or factory is not seen, as one in XML, has the place of its
            // listener.
            .filter(each -> !each.entry().equals(consumer.creation()))
            .flatMap(each -> each.consumer().stream())
            .anyMatch(each -> each.creation().equals(consumer.creation()));
  }

  /**
   * Returns the consumer's configuration on the assumption that the code which could not be
   * followed sets nothing, so that a missing key has its default.
   *
   * <p>A missing key is normally reported where the settings map is created. If none of the map's
   * keys is known, that place is often a helper that builds the maps of all clients. It is dropped,
   * so the finding is reported where the consumer is created.
   */
  private static ClientConfig withDefaults(ClientConfig own) {
    return new ClientConfig(
            own.role(),
            own.settings(),
            own.ignored(),
            own.frameworkDefaults(),
            false,
            own.profile(),
            own.beginning().filter(any -> !own.settings().isEmpty()))
        .withOnlyUnread("the code that loads the settings");
  }

  private void see(ClientFact consumer, String key, ClientFact source) {
    module
        .facts()
        .see(
            AssumedSettings.class,
            model ->
                new AssumedSettings(
                    consumer.creation(),
                    model.consumer(source),
                    Optional.of(key),
                    Optional.empty()));
  }

  /**
   * Assumes that a constant transactional id which reaches no known client belongs to the producer
   * whose id is unknown. An id in code that runs always counts. Any other, as in a file that
   * nothing may load, counts only if the application has a producer and holds its own settings.
   */
  private void assumeId() {
    List<Setting> all = definitions.of(UnusedSettings.TRANSACTIONAL_ID);
    boolean filesCount = keepsItsSettings() && !use.producers().isEmpty();
    if (all.stream().allMatch(id -> id.value().text().isPresent())) {
      all.stream()
          .filter(UnusedSettings::isTransactionalId)
          .filter(this::isStray)
          .filter(id ->
              filesCount
                  || restatements.run().stream()
                      .anyMatch(method -> method.declaration().site().contains(id.site())))
          .map(id ->
              new Setting(id.key(), LostValues.asDefault(id), id.site(), id.spelling(), false))
          .forEach(id -> module.facts().addProducer(alone(ClientRole.PRODUCER, id)));
    }
  }

  private static ClientFact alone(ClientRole role, Setting setting) {
    ClientConfig config = ClientConfig.unknown(role).withSettings(List.of(setting));
    return new UnusedSettings(setting.site(), config, false).client();
  }

  private boolean isStray(Setting definition) {
    return definition.value().textByDefault().isPresent()
        && !use.origins().contains(definition.site());
  }

  /**
   * Returns whether the value of {@code key} could not be traced to the client. That is never
   * assumed for a framework with its own names for the keys, because a definition under Kafka's
   * name would not reach its clients.
   */
  private static boolean isLost(ClientFact client, String key) {
    return client.configs().stream()
        .allMatch(config ->
            config.naming().isEmpty()
                && config
                    .lastSetting(key)
                    .map(setting ->
                        setting.value() instanceof Value.Unknown
                            || (config.role() == ClientRole.CONSUMER
                                && setting.value() instanceof Value.External variable
                                && variable.defaultValue().isEmpty()))
                    .orElse(!config.complete() && config.unreadSource().isEmpty()));
  }

  /**
   * Returns false for a library, which its callers configure, and for the client of a config
   * server.
   */
  private boolean keepsItsSettings() {
    Configurations configurations = module.configurations();
    return module.project().mentions("void main", "SpringBootApplication", "ApplicationScoped")
        && configurations.springEnvironment().complete()
        && !configurations.hasUnreadPropertySources();
  }

  /**
   * Returns whether the project mentions the value {@code read_committed} under any key, since the
   * application may use a key of its own. A bare {@code READ_COMMITTED} in code does not count,
   * because databases have an isolation level of that name too.
   */
  private boolean asksForCommittedRecords() {
    return module
            .project()
            .mentions(
                "\"read_committed\"",
                "=read_committed",
                ":read_committed",
                "IsolationLevel.READ_COMMITTED")
        || new VariableSearch(module.configurations()).maybeSet("read_committed");
  }
}
