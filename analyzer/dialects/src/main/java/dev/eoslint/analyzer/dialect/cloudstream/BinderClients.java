package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.BinderSettings;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.BindingView;
import dev.eoslint.analyzer.dialect.cloudstream.binding.IneffectiveOptions;
import dev.eoslint.analyzer.dialect.cloudstream.binding.StrayProperties;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.boot.IgnoredProperties;
import dev.eoslint.analyzer.dialect.spring.factory.ListenerIds;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactoryUsage;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The Kafka clients that the binders create for the bindings in use. */
final class BinderClients {
  private final ModuleContext module;
  private final Binders binders;
  private final BinderSettings settings;

  /**
   * Bindings with the same settings are one client to the rules, as with a transactional binder.
   */
  private final Map<Factory, ClientFact> producers = new LinkedHashMap<>();

  private final Set<Use> uses = new LinkedHashSet<>();
  private final Set<ClientFact> transactingOutsideListeners = new HashSet<>();
  private final Set<ClientFact> transactingInListeners = new HashSet<>();
  private final Set<String> bridgeTargets = new HashSet<>();

  /** What a binding does. */
  enum Role {
    INPUT,
    REACTIVE_INPUT,
    OUTPUT,
    TOPOLOGY
  }

  private record Factory(String binder, List<ClientConfig> configs) {}

  private record Use(Binding binding, Role role, ClientFact client) {}

  BinderClients(ModuleContext module, Binders binders) {
    this.module = module;
    this.binders = binders;
    this.settings = new BinderSettings(binders, module.constants());
  }

  ClientFact consumer(Binding binding, Role role, Site entry) {
    ClientFact consumer = client(entry, binding.views().stream().map(settings::consumer).toList());
    consumer.markReading();
    binding.topics(entry, binders.isComplete()).forEach(consumer::addTopic);
    module.facts().addConsumer(consumer);
    uses.add(new Use(binding, role, consumer));
    return consumer;
  }

  /** Returns the producer of an output, which the code at {@code user} asks for. */
  ClientFact producer(Binding binding, Site user) {
    ClientFact producer = producerFor(binding, user);
    uses.add(new Use(binding, Role.OUTPUT, producer));
    return producer;
  }

  /** Returns the producer in whose transactions the container of an input calls its listener. */
  ClientFact producerOfContainer(Binding binding, Site entry, boolean batches) {
    ClientFact producer = producerFor(binding, entry);
    (batches ? transactingOutsideListeners : transactingInListeners).add(producer);
    return producer;
  }

  /** Says that a send begins a transaction of its own on {@code producer}. */
  void transactsAlone(ClientFact producer) {
    transactingOutsideListeners.add(producer);
  }

  /** Returns whether {@code producer} belongs to the binder that serves {@code binding}. */
  boolean isOfBinder(ClientFact producer, Binding binding) {
    return producers.entrySet().stream()
        .anyMatch(known ->
            known.getValue().equals(producer)
                && binding.always(view -> view.environment().equals(known.getKey().binder())));
  }

  private ClientFact producerFor(Binding binding, Site user) {
    return producers.computeIfAbsent(
        new Factory(
            binding.first().environment(),
            binding.views().stream().map(settings::producer).toList()),
        factory -> {
          List<ClientConfig> configs = factory.configs();
          List<TransactionalIdentity> identities =
              ProducerFactoryUsage.identitiesOf(configs, binders.environment());
          Site creation =
              identities.stream()
                  .map(TransactionalIdentity::site)
                  .findFirst()
                  .or(binding::site)
                  .or(binders::firstSite)
                  .orElse(user);
          ClientFact producer = client(creation, configs);
          producer.replaceIdentities(identities);
          module.facts().addProducer(producer);
          return producer;
        });
  }

  /** Adds the Kafka Streams application of the function whose first input is {@code input}. */
  ClientFact streams(Binding input, List<ClientConfig> configs, Site function) {
    ClientFact application = client(function, configs);
    module.facts().streams().addApplication(application);
    uses.add(new Use(input, Role.TOPOLOGY, application));
    return application;
  }

  void addBridgeTarget(String binding) {
    bridgeTargets.add(binding);
  }

  /**
   * A send to an input runs its function outside the container, where no partition is in the id.
   */
  private boolean isCalledByBridge(ClientFact producer) {
    return uses.stream()
            .anyMatch(use ->
                use.role() == Role.INPUT
                    && bridgeTargets.contains(use.binding().name())
                    && isOfBinder(producer, use.binding()))
        && uses.stream()
            .anyMatch(use -> use.role() == Role.OUTPUT && use.client().equals(producer));
  }

  boolean readsAny() {
    return uses.stream().anyMatch(use -> use.role() != Role.OUTPUT);
  }

  boolean isUsed(String binding) {
    return uses.stream().anyMatch(use -> use.binding().name().equals(binding));
  }

  ListenerIds listenerIds() {
    return ListenerIds.of(module, Set.of());
  }

  private static ClientFact client(Site creation, List<ClientConfig> configs) {
    return new ClientFact(creation, Framework.SPRING_CLOUD_STREAM, configs);
  }

  /** Adds what depends on all bindings: the ids in use, and the properties that reach none. */
  void finish() {
    ListenerIds ids = listenerIds();
    if (ids.mayBePerPartition(ListenerIds.Listener.OF_RECORDS)) {
      var fencing = ids.fencingOf(ListenerIds.Listener.OF_RECORDS);
      transactingInListeners.stream()
          .filter(producer ->
              !transactingOutsideListeners.contains(producer) && !isCalledByBridge(producer))
          .forEach(producer ->
              producer.replaceIdentities(
                  producer.identities().stream()
                      .map(prefix -> ListenerIds.withPartition(prefix, fencing, /* proven= */ true))
                      .toList()));
    }
    StrayProperties strays =
        new StrayProperties(
            uses.stream().map(use -> use.binding().name()).collect(Collectors.toSet()));
    IneffectiveOptions options = new IneffectiveOptions(binders, strays);
    IgnoredProperties ofBoot = new IgnoredProperties(module);
    for (Use use : uses) {
      addIgnored(use, strays);
      ofBoot.addTo(use.client());
      use.binding().views().forEach(view -> check(view, use.role(), options));
    }
    options.found().forEach(module.facts()::addHazard);
  }

  private static void addIgnored(Use use, StrayProperties strays) {
    List<ClientConfig> configs = new ArrayList<>(use.client().configs());
    for (int index = 0; index < configs.size(); index++) {
      ClientConfig config = configs.get(index);
      configs.set(
          index, config.withIgnored(strays.missing(config, use.binding().views().get(index))));
    }
    use.client().configure(configs);
  }

  private static void check(BindingView view, Role role, IneffectiveOptions options) {
    switch (role) {
      case INPUT -> options.checkInput(view);
      case REACTIVE_INPUT -> {
        options.checkReactiveInput(view);
        options.checkInput(view);
      }
      case OUTPUT -> options.checkOutput(view);
      case TOPOLOGY -> options.checkTopology(view);
    }
  }
}
