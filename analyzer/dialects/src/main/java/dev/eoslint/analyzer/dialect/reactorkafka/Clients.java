package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.ConditionalBeans;
import dev.eoslint.analyzer.dialect.spring.boot.ProfileMaps;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes the consumer of a receiver and the producer of a sender. */
final class Clients {

  /** Attribute of a receiver or sender: its options. */
  static final String OPTIONS = "options";

  private static final String TRANSACTIONAL_ID = "transactional.id";
  private static final FrameworkDefault NO_AUTO_COMMIT =
      new FrameworkDefault(Options.AUTO_COMMIT, "false", "Reactor Kafka turns it off");

  private final ModuleContext module;
  private final FactCollector facts;
  private final Set<ClientFact> singletons = new HashSet<>();

  Clients(ModuleContext module) {
    this.module = module;
    this.facts = module.facts();
  }

  /**
   * Returns the receiver or sender that {@code call} creates from options, or the template around
   * one.
   */
  AbstractValue create(ClientRole role, Invocation call) {
    AbstractValue given = call.argumentOrOpaque(isTemplate(call) ? 0 : call.arguments().size() - 1);
    Optional<ClientFact> wrapped = of(given);
    AbstractValue options =
        call.state().attribute(given, OPTIONS).orElseGet(() -> Options.joined(given, call.state()));
    AbstractValue.Reference client = call.newObject(call.typeName(), Map.of(OPTIONS, options));
    if (wrapped.isPresent()) {
      facts.attach(client.id(), wrapped.get());
    } else if (role == ClientRole.CONSUMER) {
      facts.addConsumer(client.id(), consumer(options, call));
    } else {
      facts.addProducer(client.id(), producer(options, call));
    }
    return client;
  }

  private static boolean isTemplate(Invocation call) {
    return call.isOn(ReactorKafkaTypes.CONSUMER_TEMPLATE)
        || call.isOn(ReactorKafkaTypes.PRODUCER_TEMPLATE);
  }

  /** Returns the client of a receiver, a sender or a template. */
  Optional<ClientFact> of(AbstractValue client) {
    return client.onlyObject().flatMap(facts::client);
  }

  /** Returns whether {@code producer} is created once, for all threads. */
  boolean isSingleton(ClientFact producer) {
    return singletons.contains(producer);
  }

  /**
   * Returns what the options of a receiver or sender say, or an unknown value if they are not seen.
   */
  static Optional<AbstractValue> option(AbstractValue client, String name, State state) {
    Optional<LibraryObject> options =
        state.attribute(client, OPTIONS).flatMap(value -> state.object(value, LibraryObject.class));
    return options.isEmpty()
        ? Optional.of(AbstractValue.opaque())
        : options.get().attribute(name).or(() -> options.get().attribute(Options.UNSEEN));
  }

  private ClientFact consumer(AbstractValue options, Invocation call) {
    State state = call.state();
    ClientFact consumer = fact(ClientRole.CONSUMER, options, call);
    state
        .attribute(options, Options.TOPICS)
        .ifPresent(topics -> {
          consumer.markSubscribing();
          addTopics(topics, consumer, state);
        });
    state
        .attribute(options, Options.PARTITIONS)
        .ifPresent(partitions -> addTopics(partitions, consumer, state));
    if (state
        .attribute(options, Options.ASSIGN_LISTENER)
        .filter(listener -> seeks(listener, state))
        .isPresent()) {
      consumer.markKeepingPositions();
    }
    return consumer;
  }

  private static boolean seeks(AbstractValue listener, State state) {
    return state
        .object(listener, Closure.class)
        .map(closure ->
            CalledNames.in(closure.in().declaration()).stream()
                .anyMatch(name -> name.startsWith("seek")))
        .orElse(true);
  }

  private static void addTopics(AbstractValue collection, ClientFact consumer, State state) {
    Optional<Sequence> known = state.object(collection, Sequence.class);
    known.ifPresent(all ->
        all.elements()
            .forEach(element -> consumer.addTopic(KafkaClientSemantics.topicOf(element, state))));
    if (known.filter(Sequence::complete).isEmpty()) {
      consumer.addTopic(Value.unknown());
    }
  }

  private ClientFact producer(AbstractValue options, Invocation call) {
    ClientFact producer = fact(ClientRole.PRODUCER, options, call);
    List<Setting> ids = producer.settings(TRANSACTIONAL_ID).toList();
    ids.forEach(producer::addIdentity);
    // An id under Spring Boot's keys also describes Boot's own producer, which need not be created.
    if (ConditionalBeans.isAround(call.frame())
        || ids.stream().anyMatch(id -> id.spelling().startsWith("spring."))) {
      producer.setCopies(new Copies.Unclear());
    } else if (!call.frame().isStartup()
        && call.frame()
            .method()
            .filter(method -> CalledNames.in(method.declaration()).contains("close"))
            .isPresent()) {
      producer.markShortLived();
    }
    if (call.frame().isStartup()
        && call.frame().entered().stream()
            .noneMatch(
                method -> SingletonBeans.hasOtherScope(method.declaration().annotations()))) {
      singletons.add(producer);
    }
    return producer;
  }

  private ClientFact fact(ClientRole role, AbstractValue options, Invocation call) {
    boolean consumer = role == ClientRole.CONSUMER;
    Optional<AbstractValue> properties = call.state().attribute(options, Options.PROPERTIES);
    ClientConfig config =
        ConfigView.of(
            role,
            properties.orElseGet(AbstractValue::opaque),
            call.state(),
            consumer ? List.of(NO_AUTO_COMMIT) : List.of());
    return new ClientFact(
        call.site(),
        Framework.REACTOR_KAFKA,
        call.frame().path(),
        facts.program(),
        ProfileMaps.split(config, module.configurations().springEnvironment()));
  }
}
