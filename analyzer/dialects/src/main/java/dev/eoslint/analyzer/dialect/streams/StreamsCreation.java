package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ConfigMap.Entry;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code KafkaStreams}, {@code StreamsConfig} and Spring's beans that hold the configuration. */
record StreamsCreation(
    FactCollector facts,
    TopologyFlows flows,
    ExceptionHandlers handlers,
    FactoryBeans factoryBeans) {

  private static final String GUARANTEE = "processing.guarantee";
  private static final Set<String> WRITING = Set.of("put", "setProperty", "putIfAbsent");

  Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.creates(StreamsTypes.STREAMS_CONFIG)) {
      return Optional.of(
          create(StreamsTypes.STREAMS_CONFIG, 0, Framework.KAFKA_CLIENTS, invocation));
    } else if (invocation.creates(StreamsTypes.KAFKA_STREAMS)) {
      return Optional.of(createStreams(invocation));
    } else if (invocation.creates(StreamsTypes.SPRING_CONFIGURATION)) {
      return Optional.of(
          create(StreamsTypes.SPRING_CONFIGURATION, 0, Framework.SPRING_KAFKA, invocation));
    } else if (invocation.calls(StreamsTypes.SPRING_FACTORY, "setStreamsConfiguration")) {
      factoryBeans.replacesConfiguration(invocation);
      addApplication(0, Framework.SPRING_KAFKA, invocation);
      return Optional.of(AbstractValue.opaque());
    }
    return factoryBeans.call(invocation);
  }

  /** Notes the guarantee of a map, which the code in view need not give to an application. */
  void noteGuarantee(Invocation invocation) {
    boolean writes =
        WRITING.contains(invocation.method())
            && invocation.arguments().size() == 2
            && invocation.arguments().get(0).text().filter(GUARANTEE::equals).isPresent();
    if (writes) {
      Entry entry = new Entry(invocation.arguments().get(1), invocation.site(), GUARANTEE, false);
      ConfigView.settings(ConfigMap.empty().with(GUARANTEE, entry))
          .forEach(facts.streams()::addGuarantee);
    }
  }

  /** The configuration of {@code new KafkaStreams(topology, new StreamsConfig(...))} is known. */
  private AbstractValue createStreams(Invocation invocation) {
    boolean configured = invocation.argumentAs(1, LibraryObject.class).isPresent();
    return configured
        ? object(StreamsTypes.KAFKA_STREAMS, invocation)
        : create(StreamsTypes.KAFKA_STREAMS, 1, Framework.KAFKA_CLIENTS, invocation);
  }

  private AbstractValue create(
      String type, int argument, Framework framework, Invocation invocation) {
    addApplication(argument, framework, invocation);
    return object(type, invocation);
  }

  private static AbstractValue object(String type, Invocation invocation) {
    return invocation.newObject(type, Map.of());
  }

  private void addApplication(int argument, Framework framework, Invocation invocation) {
    AbstractValue map = invocation.argumentOrOpaque(argument);
    if (factoryBeans.handedOut(map)) {
      // These are the settings of an application that is known already.
      return;
    }
    ClientConfig read = ConfigView.of(ClientRole.STREAMS, map, invocation.state(), List.of());
    ClientConfig config =
        new ClientConfig(
            read.role(),
            ConfigMap.of(map, invocation.state())
                .map(known -> handlers.judge(known, invocation))
                .orElse(List.of()),
            read.ignored(),
            read.frameworkDefaults(),
            read.complete(),
            read.profile(),
            read.beginning(),
            read.naming(),
            read.unreadSource(),
            read.unseen());
    ClientFact application =
        new ClientFact(
            invocation.site(),
            framework,
            invocation.frame().path(),
            facts.program(),
            List.of(config));
    facts.streams().addApplication(application);
    flows.configured(application);
  }
}
