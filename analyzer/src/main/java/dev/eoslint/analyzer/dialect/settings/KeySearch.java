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
import java.util.stream.Stream;

/**
 * The last resort where the way of a setting to its client is lost: if all {@link Definitions} of
 * the application agree, the client is assumed to get that value.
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
            .map(
                poll ->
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
            .allMatch(
                producer ->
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
            .allMatch(
                each ->
                    each.value().textByDefault().filter(byDefault::equalsIgnoreCase).isPresent())
        || (key.equals(ISOLATION) && asksForCommittedRecords())
        || restatements.hasBuilderStepFor(key)) {
      return;
    }
    ClientConfig own = consumer.configs().get(0);
    List<Setting> stray = all.stream().filter(this::isStray).toList();
    // Without a sign that the repository has this consumer's settings, they come from elsewhere.
    if (stray.isEmpty()
        && !own.mentions(key)
        && (MergedSettings.areOwnWithOverrides(own)
            || isTransactionalAndMadeHere(consumer)
            || definitions.of(UnusedSettings.GROUP_ID).stream().anyMatch(this::isStray))) {
      see(
          consumer,
          key,
          new ClientFact(consumer.creation(), consumer.framework(), List.of(withDefaults(own))));
    }
    stray.forEach(setting -> see(consumer, key, alone(ClientRole.CONSUMER, setting)));
  }

  /**
   * No unread file or call is the source of its settings, so they were lost within the application.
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
   * A map of which no key is known often begins in a helper for all maps, so a missing key belongs
   * at the consumer.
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
                new AssumedSettings(consumer.creation(), model.consumer(source), Optional.of(key)));
  }

  /** Code that runs shows its constant to be meant. A file may be one that nothing loads. */
  private void assumeId() {
    List<Setting> all = definitions.of(UnusedSettings.TRANSACTIONAL_ID);
    boolean filesCount = keepsItsSettings() && !use.producers().isEmpty();
    if (all.stream().allMatch(id -> id.value().text().isPresent())) {
      all.stream()
          .filter(UnusedSettings::isTransactionalId)
          .filter(this::isStray)
          .filter(
              id ->
                  filesCount
                      || restatements.run().stream()
                          .anyMatch(method -> method.declaration().site().contains(id.site())))
          .map(
              id ->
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

  /** A framework that has names of its own for the keys reads no file with Kafka's. */
  private static boolean isLost(ClientFact client, String key) {
    return client.configs().stream()
        .allMatch(
            config ->
                config.naming().isEmpty()
                    && config
                        .lastSetting(key)
                        .map(
                            setting ->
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

  /** The value may stand under a key of the application's own. A database has such a level too. */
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
