package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.dialect.spring.boot.IgnoredProperties;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.source.FileKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds the clients that properties alone describe. */
public final class ConfiguredClients {

  private final ModuleContext module;
  private final SpringBeans beans;
  private final IgnoredProperties ignored;

  public ConfiguredClients(ModuleContext module, SpringBeans beans, IgnoredProperties ignored) {
    this.module = module;
    this.beans = beans;
    this.ignored = ignored;
  }

  /** Adds Boot's producer, that of Spring Cloud Stream's binder, and Kafka Streams applications. */
  public void add(Optional<ClientFact> bootProducer) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    bootProducer
        .filter(producer -> isUsed(producer, environment))
        .ifPresent(module.facts()::addProducer);
    addBinder(BootSettings.identitiesOfBinder(environment));
    List<ClientConfig> streams = BootSettings.streams(environment);
    if (!streams.isEmpty() && beans.ofType(Set.of(SpringTypes.STREAMS_CONFIGURATION)).isEmpty()) {
      addStreams(streams);
    }
    addStreams(BootSettings.streamsOfBinder(environment));
  }

  /** Boot always defines the factory, but it creates no producer until something sends. */
  private boolean isUsed(ClientFact producer, SpringEnvironment environment) {
    boolean tuned =
        producer.configs().stream()
            .flatMap(config -> config.settings().stream())
            .anyMatch(setting -> !setting.key().equals("bootstrap.servers"));
    boolean sends =
        module.project().sources().files(FileKind.JAVA).isEmpty()
            || beans.mentions("KafkaTemplate", "KafkaOperations", "ProducerFactory", "SendTo");
    boolean named = BootSettings.producerSite(environment).isPresent();
    return !producer.identities().isEmpty() || (named ? tuned || sends : tuned && sends);
  }

  /** Only the id of the binder's producer is known. */
  private void addBinder(List<TransactionalIdentity> identities) {
    if (!identities.isEmpty()) {
      ClientFact producer =
          AutoConfiguration.client(
              identities.get(0).site(), List.of(ClientConfig.unknown(ClientRole.PRODUCER)));
      producer.replaceIdentities(identities);
      module.facts().addProducer(producer);
    }
  }

  private void addStreams(List<ClientConfig> configs) {
    configs.stream()
        .flatMap(config -> config.settings().stream())
        .findFirst()
        .map(setting -> AutoConfiguration.client(setting.site(), configs))
        .ifPresent(
            application -> {
              ignored.addTo(application);
              module.facts().streams().addApplication(application);
            });
  }
}
