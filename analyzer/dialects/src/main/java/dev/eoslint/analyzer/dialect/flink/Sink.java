package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.CheckpointedJob.Guarantee;
import dev.eoslint.analyzer.model.CheckpointedJob.Prefix;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Kafka sink of any of Flink's APIs.
 *
 * @param properties what the application passes to the producer
 * @param options the sink's own options, under the keys of this class
 * @param complete whether there are no other options
 */
record Sink(
    Site creation,
    Api api,
    ClientConfig properties,
    List<Value> topics,
    List<Setting> options,
    boolean complete) {

  static final String GUARANTEE = "sink.delivery-guarantee";
  static final String PREFIX = "sink.transactional-id-prefix";
  static final String LOG_FAILURES_ONLY = "log-failures-only";

  /** Source: {@code KafkaSinkBuilder} and the constructor of {@code FlinkKafkaProducer}. */
  static final List<FrameworkDefault> DEFAULTS =
      List.of(new FrameworkDefault("transaction.timeout.ms", "3600000", "Flink's default applies"));

  private static final String TRANSACTIONAL_ID = "transactional.id";
  private static final String DEFAULT_PREFIX = "kafka-sink";

  private static final CheckpointedJob.Spelling BUILDER_CALLS =
      new CheckpointedJob.Spelling(
          "setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)",
          "setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE)",
          "setTransactionalIdPrefix(\"<job>-<sink>\")");

  /** The ways to define a sink, with their defaults. */
  enum Api {
    /** {@code KafkaSink} before version 4.0 of the connector. */
    BUILDER(Guarantee.NONE, Prefix.SHARED_DEFAULT, BUILDER_CALLS),
    /** {@code KafkaSink} since FLINK-37380 removed the default prefix. */
    STRICT_BUILDER(Guarantee.NONE, Prefix.MISSING, BUILDER_CALLS),
    LEGACY(
        Guarantee.AT_LEAST_ONCE,
        Prefix.OWN,
        new CheckpointedJob.Spelling(
            "the constructor argument Semantic.EXACTLY_ONCE",
            "the constructor argument Semantic.AT_LEAST_ONCE",
            BUILDER_CALLS.prefix())),
    TABLE(Guarantee.AT_LEAST_ONCE, Prefix.MISSING, tableOptions()),
    /** With {@code sink.semantic}, before Flink 1.14. */
    LEGACY_TABLE(Guarantee.AT_LEAST_ONCE, Prefix.OWN, tableOptions()),
    /** With {@code sink.semantic}, from Flink 1.14 to version 3 of the connector. */
    LENIENT_TABLE(Guarantee.AT_LEAST_ONCE, Prefix.SHARED_DEFAULT, tableOptions()),
    /**
     * With {@code sink.semantic}, in a version that is not known. Rules give it the benefit of the
     * doubt.
     */
    UNVERSIONED_TABLE(Guarantee.AT_LEAST_ONCE, Prefix.OWN, tableOptions());

    private final Guarantee byDefault;
    private final Prefix withoutPrefix;

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final CheckpointedJob.Spelling spelling;

    Api(Guarantee byDefault, Prefix withoutPrefix, CheckpointedJob.Spelling spelling) {
      this.byDefault = byDefault;
      this.withoutPrefix = withoutPrefix;
      this.spelling = spelling;
    }

    private static CheckpointedJob.Spelling tableOptions() {
      return new CheckpointedJob.Spelling(
          "'%s' = 'exactly-once'".formatted(GUARANTEE),
          "'%s' = 'at-least-once'".formatted(GUARANTEE),
          "'%s' = '<job>-<table>'".formatted(PREFIX));
    }
  }

  Sink {
    topics = topics.isEmpty() ? List.of(Value.unknown()) : List.copyOf(topics);
  }

  /** Returns the guarantee, if it is certain. */
  Optional<Guarantee> guarantee() {
    Optional<Setting> chosen = option(GUARANTEE);
    if (chosen.isEmpty()) {
      return Optional.of(api.byDefault).filter(any -> complete);
    }
    return chosen
        .filter(setting -> !setting.conditional())
        .flatMap(setting -> setting.value().text())
        .map(text -> text.toUpperCase(Locale.ROOT).replace('-', '_'))
        .flatMap(name ->
            Stream.of(Guarantee.values()).filter(each -> each.name().equals(name)).findAny());
  }

  boolean isTransactional() {
    return guarantee().equals(Optional.of(Guarantee.EXACTLY_ONCE));
  }

  /** Returns the prefix of its transactional ids, which is unknown if Flink derives it. */
  Optional<TransactionalIdentity> identity() {
    if (guarantee().isEmpty()) {
      // Only transactions have a use for a prefix, so one that is set shows that there can be some.
      return option(PREFIX)
          .map(setting -> new TransactionalIdentity(setting.value(), setting.site(), true));
    } else if (!isTransactional()) {
      return Optional.empty();
    }
    Site chosen = option(GUARANTEE).map(Setting::site).orElse(creation);
    Value implied =
        prefix() == Prefix.SHARED_DEFAULT ? Value.known(DEFAULT_PREFIX) : Value.unknown();
    return option(PREFIX)
        .filter(setting -> !setting.conditional())
        .map(setting -> new TransactionalIdentity(setting.value(), setting.site(), true))
        .or(() -> Optional.of(new TransactionalIdentity(implied, chosen, true)));
  }

  ClientFact producer(Optional<String> program) {
    ClientFact producer =
        new ClientFact(creation, Framework.FLINK, List.of(), program, List.of(config()));
    identity().ifPresent(producer::addIdentity);
    // Which sinks run together shows in the graph of the job.
    producer.setCopies(new Copies.Unclear());
    return producer;
  }

  /** Returns the sink as rules see it, if its guarantee is certain. */
  Optional<CheckpointedJob.Sink> model(boolean endless) {
    return guarantee()
        .map(guarantee ->
            new CheckpointedJob.Sink(
                creation,
                config(),
                guarantee,
                option(GUARANTEE).map(Setting::site),
                prefix(),
                option(PREFIX)
                    .or(() -> properties.lastSetting(TRANSACTIONAL_ID))
                    .filter(setting -> !setting.conditional())
                    .map(Setting::site),
                option(LOG_FAILURES_ONLY)
                    .filter(setting -> !setting.conditional())
                    .filter(setting -> setting.value().text().equals(Optional.of("true")))
                    .map(Setting::site),
                endless,
                api.spelling));
  }

  /**
   * Returns whether it has a prefix of its own in old versions only, and the version is not known.
   */
  boolean mayLackPrefix() {
    return api == Api.UNVERSIONED_TABLE && option(PREFIX).isEmpty();
  }

  private Prefix prefix() {
    return complete && option(PREFIX).isEmpty() ? api.withoutPrefix : Prefix.OWN;
  }

  /** Flink makes the transactional ids itself. */
  private ClientConfig config() {
    return new ClientConfig(
        ClientRole.PRODUCER,
        properties.settings().stream()
            .filter(setting -> !setting.key().equals(TRANSACTIONAL_ID))
            .toList(),
        List.of(),
        DEFAULTS,
        properties.complete() && guarantee().isPresent(),
        Optional.empty(),
        properties.beginning(),
        properties.naming());
  }

  private Optional<Setting> option(String key) {
    return options.stream().filter(setting -> setting.key().equals(key)).findFirst();
  }
}
