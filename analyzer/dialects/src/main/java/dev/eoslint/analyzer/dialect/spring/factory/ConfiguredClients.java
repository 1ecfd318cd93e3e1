package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.StreamsCode;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.dialect.spring.boot.IgnoredProperties;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConsumerFactoryFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.source.FileKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds the clients that properties alone describe. */
public record ConfiguredClients(
    ModuleContext module, SpringBeans beans, IgnoredProperties ignored) {

  /** Adds Boot's producer, its consumer factory and its Kafka Streams application. */
  public void add(Optional<ClientFact> bootProducer) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    bootProducer
        .filter(producer -> isUsed(producer, environment) && !sendsOnlyThroughBinder())
        .ifPresent(module.facts()::addProducer);
    if (beans
            .ofType(Set.of(SpringTypes.CONSUMER_FACTORY, SpringTypes.DEFAULT_CONSUMER_FACTORY))
            .isEmpty()
        && !beans.mentions("DefaultKafkaConsumerFactoryCustomizer")) {
      addConsumerFactory(environment).ifPresent(ignored::addTo);
    }
    // Beside code that uses Kafka, such a file counts only if the application loads it.
    if (module.project().mattering().isEmpty() && !BootSettings.hasManager(environment)) {
      new ServiceFiles(module.configurations().standaloneFiles())
          .transactional()
          .forEach(this::addService);
    }
    List<ClientConfig> streams = BootSettings.streams(environment);
    if (!streams.isEmpty()
        && StreamsCode.mayBeIn(module.project())
        && !isLeftToBinder()
        && beans.ofType(Set.of(SpringTypes.STREAMS_CONFIGURATION)).isEmpty()) {
      addStreams(streams);
    }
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

  /** A binder takes Boot's producer properties as the lowest layer of its own. */
  private boolean sendsOnlyThroughBinder() {
    FactCollector facts = module.facts();
    return module.project().sources().files(FileKind.OTHER_JVM_SOURCE).isEmpty()
        && Stream.concat(facts.producers().stream(), facts.consumers().stream())
            .anyMatch(client -> client.framework() == Framework.SPRING_CLOUD_STREAM)
        && !beans.mentions("KafkaTemplate", "KafkaOperations", "ProducerFactory", "KafkaListener");
  }

  /** A binder builds its applications on Boot's settings, and Boot then starts none of its own. */
  private boolean isLeftToBinder() {
    return !beans.mentions("EnableKafkaStreams")
        && module.facts().streams().applications().stream()
            .anyMatch(application -> application.framework() == Framework.SPRING_CLOUD_STREAM);
  }

  private void addStreams(List<ClientConfig> configs) {
    configs.stream()
        .flatMap(config -> config.settings().stream())
        .findFirst()
        .map(setting -> AutoConfiguration.client(setting.site(), configs))
        .ifPresent(application -> {
          ignored.addTo(application);
          module.facts().streams().addApplication(application);
        });
  }

  private Optional<ClientFact> addConsumerFactory(SpringEnvironment environment) {
    Optional<ClientFact> consumer =
        BootSettings.consumerSite(environment)
            .map(site ->
                AutoConfiguration.client(
                    site,
                    BootSettings.inTransactionalProfiles(
                        BootSettings.consumers(environment), environment)));
    consumer.map(ConsumerFactoryFact::new).ifPresent(module.facts()::see);
    return consumer;
  }

  private void addService(String file, SpringEnvironment environment) {
    List<ClientConfig> configs = inFile(file, BootSettings.producers(environment));
    List<TransactionalIdentity> prefixes = ProducerFactories.identitiesIn(configs);
    if (prefixes.isEmpty()) {
      return;
    }
    ClientFact producer = AutoConfiguration.client(prefixes.get(0).site(), configs);
    producer.replaceIdentities(prefixes);
    producer.setCopies(new Copies.Unclear());
    module.facts().addProducer(producer);
    addConsumerFactory(environment)
        .ifPresent(consumer -> consumer.configure(inFile(file, consumer.configs())));
  }

  /** Returns configurations whose missing settings belong in {@code file}. */
  private static List<ClientConfig> inFile(String file, List<ClientConfig> configs) {
    return configs.stream()
        .map(config ->
            config
                .naming()
                .map(boot ->
                    config.withNaming(new KeyNaming(file, boot.prefix(), boot.dedicatedKeys())))
                .orElse(config))
        .toList();
  }
}
