package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What a sink connector does to its target when it gets a record twice. */
final class SinkWrites {

  static final String INSERT_MODE = "insert.mode";

  private static final Map<EffectKind, List<String>> PRODUCTS =
      Map.of(
          EffectKind.SEARCH, List.of("Elasticsearch", "OpenSearch", "Opensearch"),
          EffectKind.NOSQL, List.of("Mongo", "Cassandra", "Couchbase", "Neo4j"),
          EffectKind.OBJECT, List.of("S3", "Gcs", "AzureBlob"),
          EffectKind.HTTP, List.of("Http"),
          EffectKind.KEY_VALUE_STORE, List.of("Redis"),
          EffectKind.FILE, List.of("Hdfs"));

  private SinkWrites() {}

  static Effect of(Connector sink) {
    if (sink.is("JdbcSinkConnector")) {
      return ofJdbc(sink);
    } else if (sink.is("FileStreamSinkConnector")) {
      return effect(
          sink, EffectKind.FILE, Effect.Repetition.ADDS_ANOTHER_EFFECT, "it appends each record");
    }
    EffectKind kind =
        PRODUCTS.entrySet().stream()
            .filter(entry -> entry.getValue().stream().anyMatch(sink.simpleType()::startsWith))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(EffectKind.REMOTE_CALL);
    return effect(
        sink, kind, Effect.Repetition.UNDECIDED, "eoslint does not know how this connector writes");
  }

  /** Returns the insert mode of a JDBC sink without a primary key, if it is one of these. */
  static Optional<Setting> withoutKey(Connector sink, String... modes) {
    return sink.properties()
        .when(INSERT_MODE, modes)
        .filter(any -> sink.is("JdbcSinkConnector") && isKeyless(sink).orElse(false));
  }

  private static Optional<Boolean> isKeyless(Connector sink) {
    return sink.properties().textOr(keyMode(sink), "none").map("none"::equalsIgnoreCase);
  }

  /** Returns the key with which a JDBC sink chooses the primary key of its rows. */
  static String keyMode(Connector sink) {
    return sink.type().startsWith("io.debezium.") ? "primary.key.mode" : "pk.mode";
  }

  /**
   * Source: {@code JdbcSinkConfig} of Confluent and Aiven, {@code JdbcSinkConnectorConfig} of
   * Debezium.
   */
  private static Effect ofJdbc(Connector sink) {
    String mode =
        sink.properties().textOr(INSERT_MODE, "insert").orElse("").toLowerCase(Locale.ROOT);
    Optional<Boolean> keyless = isKeyless(sink);
    if ((mode.equals("upsert") || mode.equals("update")) && !keyless.orElse(true)) {

      return effect(
          sink,
          EffectKind.SQL,
          Effect.Repetition.SAME_END_STATE,
          "it writes each row by its primary key");
    } else if (keyless.isEmpty() || !(mode.equals("insert") || mode.equals("multi"))) {
      return effect(
          sink,
          EffectKind.SQL,
          Effect.Repetition.UNDECIDED,
          "its insert mode or primary key is not known");
    }
    return keyless.get()
        ? effect(
            sink,
            EffectKind.SQL,
            Effect.Repetition.ADDS_ANOTHER_EFFECT,
            "it inserts rows without a primary key")
        : effect(
            sink,
            EffectKind.SQL,
            Effect.Repetition.ADDS_OR_FAILS,
            "a second insert violates the primary key");
  }

  private static Effect effect(
      Connector sink, EffectKind kind, Effect.Repetition repetition, String reason) {
    Site site = sink.properties().get(INSERT_MODE).map(Setting::site).orElseGet(sink::site);
    return new Effect(site, kind, sink.simpleType(), repetition, reason, List.of(), List.of());
  }
}
