package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/** {@code KafkaSink}, its record serializer, and the legacy {@code FlinkKafkaProducer}. */
final class SinkBuilders {
  private static final String TOPIC = "topic";

  private final ModuleContext module;
  private final SourceSites sites;
  private final OperatorCode code;

  private final Connectors<Sink> sinks = new Connectors<>("sink options", this::sink);

  SinkBuilders(ModuleContext module, SourceSites sites, OperatorCode code) {
    this.module = module;
    this.sites = sites;
    this.code = code;
  }

  Connectors<Sink> all() {
    return sinks;
  }

  Optional<AbstractValue> call(Invocation call) {
    if (call.calls(FlinkTypes.SINK, "builder")) {
      return Optional.of(sinks.builder(FlinkTypes.SINK_BUILDER, call));
    } else if (call.calls(FlinkTypes.SERIALIZER, "builder")
        || call.creates(FlinkTypes.SERIALIZER_BUILDER)) {
      return Optional.of(
          Options.holder(
              FlinkTypes.SERIALIZER_BUILDER,
              TOPIC,
              Options.create(ConfigMap.empty(), call.state()),
              call));
    } else if (call.isOn(FlinkTypes.SERIALIZER_BUILDER)) {
      return call.receiver().map(builder -> onSerializer(builder, call));
    } else if (call.isOn(FlinkTypes.SINK_BUILDER)) {
      return call.receiver().map(builder -> onBuilder(builder, call));
    } else if (FlinkTypes.LEGACY_PRODUCERS.contains(call.typeName())) {
      return Optional.of(
          call.receiver()
              .map(producer -> onLegacy(producer, call))
              .orElseGet(() -> createLegacy(call)));
    }
    return Optional.empty();
  }

  private static AbstractValue onSerializer(AbstractValue builder, Invocation call) {
    Optional<AbstractValue> topic =
        switch (call.method()) {
          case "setTopic" -> call.argument(0);
          case "setTopicSelector" ->
              call.argument(0)
                  .map(selector ->
                      call.run(selector, List.of(AbstractValue.opaque()), Engine.Timing.IN_PLACE));
          default -> Optional.empty();
        };
    topic.ifPresent(name ->
        Options.of(builder, TOPIC, call.state())
            .ifPresent(options -> options.put(TOPIC, name, call.site())));
    return builder;
  }

  private AbstractValue onBuilder(AbstractValue builder, Invocation call) {
    Connectors.Parts parts = sinks.partsOf(builder, call.state()).orElse(null);
    if (parts == null) {
      return call.method().equals("build") ? AbstractValue.opaque() : builder;
    }
    AbstractValue first = call.argumentOrOpaque(0);
    Site site = sites.lastCall(call);
    switch (call.method()) {
      case "setBootstrapServers" -> parts.properties().put("bootstrap.servers", first, site);
      case "setProperty" ->
          call.argument(1).ifPresent(value -> parts.properties().put(first, value, site));
      case "setKafkaProducerConfig" ->
          parts.properties().putAll(Options.contentOf(first, call.state()));
      // Flink 1.14 spells it without the y.
      case "setDeliveryGuarantee", "setDeliverGuarantee" ->
          parts.options().put(Sink.GUARANTEE, first, site);
      case "setTransactionalIdPrefix" -> parts.options().put(Sink.PREFIX, first, site);
      case "setRecordSerializer" -> parts.options().put(TOPIC, topicsOf(first, call), site);
      case "build" -> {
        return sinks.build(FlinkTypes.SINK, parts, call);
      }
      default -> {}
    }
    return builder;
  }

  private AbstractValue topicsOf(AbstractValue serializer, Invocation call) {
    List<AbstractValue> topics =
        Options.of(serializer, TOPIC, call.state())
            .map(options -> options.values(TOPIC).stream().map(AbstractValue::of).toList())
            .orElseGet(() -> code.topicsWrittenBy(serializer, call));
    return call.state().reference(Sequence.ofJust(topics));
  }

  /**
   * The constructors take {@code (servers, topic, schema)} or {@code (topic, schema, properties)},
   * the latter followed by a partitioner, a semantic or both. A pool size follows the semantic.
   */
  private AbstractValue createLegacy(Invocation call) {
    State state = call.state();
    List<AbstractValue> arguments = call.arguments();
    if (arguments.size() < 3) {
      return AbstractValue.opaque();
    }
    Options options = Options.create(ConfigMap.empty(), state);
    boolean withServers = arguments.get(1) instanceof AbstractValue.Scalar;
    Options properties =
        withServers
            ? Options.create(ConfigMap.empty(), state)
            : Options.shared(arguments.get(2), state);
    if (withServers) {
      properties.put("bootstrap.servers", arguments.get(0), call.site());
    }
    List<AbstractValue> written = code.topicsWrittenBy(arguments.get(1), call);
    options.put(
        TOPIC,
        written.isEmpty()
            ? arguments.get(withServers ? 1 : 0)
            : state.reference(Sequence.ofJust(written)),
        call.site());
    call.argument(arguments.size() == 6 ? 4 : 3)
        .filter(semantic -> !isPartitioner(semantic))
        .ifPresent(semantic ->
            options.put(
                Sink.GUARANTEE,
                semantic,
                semantic.asValue().innermostOrigin().orElseGet(call::site)));
    return sinks.noted(sinks.create(call.typeName(), properties, options, call), call);
  }

  private static boolean isPartitioner(AbstractValue argument) {
    return !(argument instanceof AbstractValue.Scalar || argument instanceof AbstractValue.Opaque)
        || argument.typeIfOpaque().filter(type -> type.is("java.util.Optional")).isPresent();
  }

  private AbstractValue onLegacy(AbstractValue producer, Invocation call) {
    Optional<String> key =
        switch (call.method()) {
          case "setTransactionalIdPrefix" -> Optional.of(Sink.PREFIX);
          case "setLogFailuresOnly" -> Optional.of(Sink.LOG_FAILURES_ONLY);
          default -> Optional.empty();
        };
    if (key.isPresent() && call.arguments().size() == 1) {
      sinks
          .partsOf(producer, call.state())
          .map(Connectors.Parts::options)
          .ifPresent(
              options -> options.put(key.get(), call.arguments().get(0), sites.lastCall(call)));
    }
    return sinks.noted(producer, call);
  }

  private Sink sink(Connectors.Parts parts) {
    boolean legacy = !parts.type().is(FlinkTypes.SINK);
    ClientConfig config =
        ConfigView.of(
            ClientRole.PRODUCER,
            parts.properties().reference(),
            parts.properties().state(),
            List.of());
    return new Sink(
        parts.creation(),
        legacy ? Sink.Api.LEGACY : ConnectorVersion.of(module).ofBuilder(),
        legacy ? config : Options.ofBuilder(config),
        parts.options().values(TOPIC),
        ConfigView.settings(parts.options().content()),
        parts.options().content().complete());
  }
}
