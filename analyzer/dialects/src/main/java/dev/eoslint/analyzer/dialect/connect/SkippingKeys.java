package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.source.Numerals;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys with which a connector's own code skips the records that fail, whatever {@code
 * errors.tolerance} says. Keys that only skip tombstones, fields or repeated writes are no rows.
 */
final class SkippingKeys {

  private static final String DEAD_LETTERS = "errors.deadletterqueue.topic.name";
  private static final String ON_ERROR = "behavior.on.error";
  private static final String MALFORMED = "behavior.on.malformed.documents";

  private static final List<Row> ROWS =
      List.of(
          // CommonConnectorConfig and BinlogConnectorConfig
          new Row(
              Connector::isDebeziumSource,
              LibraryName.DEBEZIUM_FAILURE_KEY::matches,
              oneOf("warn", "skip", "ignore"),
              "fail",
              Keeper.NONE),
          // ElasticsearchClient.handleResponse and ElasticsearchSinkTask.tryWriteRecord
          new Row(
              sink("Elasticsearch"),
              MALFORMED::equals,
              oneOf("warn", "ignore"),
              "fail",
              Keeper.REPORTER),
          new Row(
              sink("Elasticsearch"),
              "drop.invalid.message"::equals,
              oneOf("true"),
              "false",
              Keeper.REPORTER),
          // OpenSearchSinkConnectorConfig, where only the value report uses the reporter
          new Row(
              sink("OpenSearch", "Opensearch"),
              MALFORMED::equals,
              oneOf("warn", "ignore"),
              "fail",
              Keeper.NONE),
          new Row(
              sink("OpenSearch", "Opensearch"),
              MALFORMED::equals,
              oneOf("report"),
              "fail",
              Keeper.REPORTER),
          new Row(
              sink("OpenSearch", "Opensearch"),
              "drop.invalid.message"::equals,
              oneOf("true"),
              "false",
              Keeper.NONE),
          // StartedMongoSinkTask.handleTolerableWriteException and MongoSourceConfig.tolerateErrors
          new Row(
              sink("Mongo"),
              "mongo.errors.tolerance"::equals,
              oneOf("all", "data"),
              "none",
              Keeper.REPORTER),
          new Row(
              connector -> connector.is("MongoSourceConnector"),
              "mongo.errors.tolerance"::equals,
              oneOf("all"),
              "none",
              Keeper.MONGO_SOURCE),
          // The configuration reference of Confluent's HTTP sink
          new Row(
              connector -> connector.type().equals("io.confluent.connect.http.HttpSinkConnector"),
              ON_ERROR::equals,
              oneOf("log", "ignore"),
              "fail",
              Keeper.CONFLUENT),
          // TopicPartitionWriter and FileWriter.handleErrors
          new Row(sink("Kusto"), ON_ERROR::equals, oneOf("log", "ignore"), "fail", Keeper.KUSTO),
          // ScyllaDbSinkTask.handleErrors
          new Row(sink("ScyllaDb"), ON_ERROR::equals, oneOf("log", "ignore"), "FAIL", Keeper.NONE),
          // SplunkSinkTask.handleFailedBatches
          new Row(
                  sink("Splunk"),
                  "splunk.hec.max.retries"::equals,
                  retries -> Numerals.exceeds(retries, 0),
                  "-1",
                  Keeper.NONE)
              .afterRetries(),
          // "Error policies" in the documentation of Stream Reactor
          new Row(
              connector -> connector.isSink() && connector.type().contains("streamreactor"),
              LibraryName.STREAM_REACTOR_ERROR_KEY::matches,
              oneOf("noop"),
              "THROW",
              Keeper.NONE));

  /** Many connectors, as Confluent's SFTP source and Spool Dir, have these keys. */
  private static final List<Row> CONVENTIONS =
      List.of(
          new Row(
              any -> true,
              ON_ERROR::equals,
              oneOf("log", "warn", "ignore"),
              "fail",
              Keeper.UNKNOWN),
          new Row(any -> true, MALFORMED::equals, oneOf("warn", "ignore"), "fail", Keeper.UNKNOWN),
          new Row(any -> true, "halt.on.error"::equals, oneOf("false"), "true", Keeper.UNKNOWN));

  private SkippingKeys() {}

  /** Where a connector can keep the records that it skips, by the keys that name the topic. */
  private enum Keeper {
    NONE(""),
    UNKNOWN(""),
    /** Connect's {@code ErrantRecordReporter}. */
    REPORTER(DEAD_LETTERS),
    MONGO_SOURCE("mongo." + DEAD_LETTERS),
    CONFLUENT("reporter.error.topic.name"),
    KUSTO("misc.deadletterqueue.topic.name");

    private final String topicKey;

    Keeper(String topicKey) {
      this.topicKey = topicKey;
    }

    /** Returns whether the record is certainly neither kept nor the end of the task. */
    boolean isOff(ConnectConfig properties) {
      return switch (this) {
        case NONE -> true;
        case UNKNOWN -> false;
        // A reporter that only logs throws, unless errors.tolerance is all, which is judged itself.
        case REPORTER ->
            properties.isBlank(topicKey)
                && properties
                    .textOr("errors.log.enable", "false")
                    .filter("false"::equalsIgnoreCase)
                    .isPresent();
        case MONGO_SOURCE -> properties.isBlank(topicKey) && properties.isBlank(DEAD_LETTERS);
        // Its topic has a default name, so the brokers turn it on.
        case CONFLUENT -> properties.isBlank("reporter.bootstrap.servers");
        case KUSTO -> properties.isBlank(topicKey);
      };
    }

    /** Returns whether the sources show that the record is kept or stops the task. */
    boolean isOn(ConnectConfig properties) {
      return !topicKey.isEmpty()
          && (properties.names(topicKey)
              || (this == MONGO_SOURCE && properties.names(DEAD_LETTERS))
              || (this == REPORTER && properties.when("errors.log.enable", "true").isPresent()));
    }
  }

  private record Row(
      Predicate<Connector> connectors,
      Predicate<String> key,
      Predicate<String> values,
      String safeValue,
      Keeper keeper,
      boolean retries) {

    Row(
        Predicate<Connector> connectors,
        Predicate<String> key,
        Predicate<String> values,
        String safeValue,
        Keeper keeper) {
      this(connectors, key, values, safeValue, keeper, false);
    }

    Row afterRetries() {
      return new Row(connectors, key, values, safeValue, keeper, true);
    }

    Optional<Skip> in(ConnectConfig properties, Setting setting) {
      Optional<Boolean> skips = setting.value().text().map(text -> values.test(text.strip()));
      return skips.orElse(true) && !keeper.isOn(properties)
          ? Optional.of(
              new Skip(setting, safeValue, retries, skips.isPresent() && keeper.isOff(properties)))
          : Optional.empty();
    }
  }

  /**
   * A setting that skips failed records.
   *
   * @param safeValue the value with which no record is skipped
   * @param retries whether a record is tried several times first
   * @param certain false if the sources leave open its value, or whether the record is kept
   */
  record Skip(Setting setting, String safeValue, boolean retries, boolean certain) {}

  /** Returns the settings of {@code connector} that skip records, or may. */
  static Stream<Skip> of(Connector connector) {
    ConnectConfig properties = connector.properties();
    List<Row> own = ROWS.stream().filter(row -> row.connectors().test(connector)).toList();
    return (own.isEmpty() ? CONVENTIONS : own)
        .stream()
            .flatMap(row ->
                properties.matching(row.key()).stream()
                    .flatMap(setting -> row.in(properties, setting).stream()));
  }

  /** Matches the class and both of its aliases. */
  private static Predicate<Connector> sink(String... products) {
    return connector ->
        Stream.of(products)
            .flatMap(product -> Stream.of(product + "Sink", product + "SinkConnector"))
            .anyMatch(connector.simpleType()::equals);
  }

  private static Predicate<String> oneOf(String... values) {
    return text -> Stream.of(values).anyMatch(text::equalsIgnoreCase);
  }
}
