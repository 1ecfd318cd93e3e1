package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.topic.PatternSubscriptions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Site;
import java.util.Map;
import java.util.Optional;

/** {@code KafkaSource} and the legacy {@code FlinkKafkaConsumer}. */
final class SourceBuilders {
  /** The keys of the constants of {@code KafkaSourceOptions}. */
  static final Map<String, String> CONSTANTS =
      Map.of(
          "CLIENT_ID_PREFIX", "client.id.prefix",
          "PARTITION_DISCOVERY_INTERVAL_MS", "partition.discovery.interval.ms",
          "REGISTER_KAFKA_CONSUMER_METRICS", "register.consumer.metrics",
          "COMMIT_OFFSETS_ON_CHECKPOINT", "commit.offsets.on.checkpoint");

  private static final String TOPICS = "topics";
  private static final String PATTERN = "pattern";
  private static final String START = "start";
  private static final String END = "end";
  private static final String COMMITTED = "committedOffsets";
  private static final String OFFSET_RESET = "auto.offset.reset";

  private final SourceSites sites;

  private final Connectors<Source> sources =
      new Connectors<>("source options", SourceBuilders::source);

  SourceBuilders(SourceSites sites) {
    this.sites = sites;
  }

  Connectors<Source> all() {
    return sources;
  }

  Optional<AbstractValue> call(Invocation call) {
    if (call.calls(FlinkTypes.SOURCE, "builder")) {
      return Optional.of(sources.builder(FlinkTypes.SOURCE_BUILDER, call));
    } else if (call.isOn(FlinkTypes.OFFSETS) && call.receiver().isEmpty()) {
      return Optional.of(AbstractValue.known(call.method(), call.site()));
    } else if (call.isOn(FlinkTypes.SOURCE_BUILDER)) {
      return call.receiver().map(builder -> onBuilder(builder, call));
    } else if (FlinkTypes.LEGACY_CONSUMERS.contains(call.typeName())) {
      return Optional.of(
          call.receiver()
              .map(consumer -> onLegacy(consumer, call))
              .orElseGet(() -> createLegacy(call)));
    }
    return Optional.empty();
  }

  private AbstractValue onBuilder(AbstractValue builder, Invocation call) {
    Connectors.Parts parts = sources.partsOf(builder, call.state()).orElse(null);
    if (parts == null) {
      return call.method().equals("build") ? AbstractValue.opaque() : builder;
    }
    AbstractValue first = call.argumentOrOpaque(0);
    Site site = sites.lastCall(call);
    switch (call.method()) {
      case "setBootstrapServers" -> parts.properties().put("bootstrap.servers", first, site);
      case "setGroupId" -> parts.properties().put("group.id", first, site);
      case "setProperty" ->
          call.argument(1).ifPresent(value -> parts.properties().put(first, value, site));
      case "setProperties" -> parts.properties().putAll(Options.contentOf(first, call.state()));
      case "setTopics" ->
          parts
              .options()
              .put(
                  TOPICS,
                  call.arguments().size() == 1
                      ? first
                      : call.state().reference(Sequence.ofJust(call.arguments())),
                  site);
      case "setTopicPattern" -> putPattern(parts.options(), call);
      case "setStartingOffsets" -> parts.options().put(START, first, site);
      case "setBounded", "setUnbounded" -> parts.options().put(END, first, site);
      case "build" -> {
        return sources.build(FlinkTypes.SOURCE, parts, call);
      }
      default -> {}
    }
    return builder;
  }

  /** The consumer keeps the application's properties and reads them when the job starts. */
  private AbstractValue createLegacy(Invocation call) {
    State state = call.state();
    Options options = Options.create(ConfigMap.empty(), state);
    call.argument(0).ifPresent(topics -> options.put(TOPICS, topics, call.site()));
    putPattern(options, call);
    options.put(START, AbstractValue.known(COMMITTED, call.site()), call.site());
    Options properties = Options.shared(call.argumentOrOpaque(2), state);
    return sources.noted(sources.create(call.typeName(), properties, options, call), call);
  }

  private static void putPattern(Options options, Invocation call) {
    PatternSubscriptions.expressionOf(call.argumentOrOpaque(0), call.state())
        .ifPresent(pattern -> options.put(PATTERN, pattern, call.site()));
  }

  private AbstractValue onLegacy(AbstractValue consumer, Invocation call) {
    if (call.method().startsWith("setStartFrom")) {
      String start = call.method().equals("setStartFromGroupOffsets") ? COMMITTED : call.method();
      sources
          .partsOf(consumer, call.state())
          .map(Connectors.Parts::options)
          .ifPresent(
              options -> options.put(START, AbstractValue.known(start, call.site()), call.site()));
    }
    return consumer;
  }

  private static Source source(Connectors.Parts parts) {
    boolean legacy = !parts.type().is(FlinkTypes.SOURCE);
    return new Source(
        parts.creation(),
        legacy ? legacyConfig(parts.properties()) : builderConfig(parts.properties()),
        parts.options().values(TOPICS),
        parts.options().values(PATTERN),
        parts
            .options()
            .setting(START)
            .flatMap(start -> start.value().text())
            .filter(COMMITTED::equals)
            .isPresent(),
        parts.options().content().complete() && parts.options().setting(END).isEmpty(),
        parts.properties().setting(Source.AUTO_COMMIT),
        Optional.empty());
  }

  /** The builder replaces {@code auto.offset.reset} with the strategy of its starting offsets. */
  private static ClientConfig builderConfig(Options properties) {
    return Options.ofBuilder(config(properties, OFFSET_RESET));
  }

  /** Source: {@code FlinkKafkaConsumerBase.adjustAutoCommitConfig}, for a job with checkpoints. */
  private static ClientConfig legacyConfig(Options properties) {
    return config(properties, Source.AUTO_COMMIT);
  }

  private static ClientConfig config(Options properties, String overridden) {
    Options effective =
        Options.create(properties.content().without(overridden), properties.state());
    return ConfigView.of(
        ClientRole.CONSUMER, effective.reference(), effective.state(), Source.DEFAULTS);
  }
}
