package dev.eoslint.analyzer.dialect.flink;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The tables and views of a job, by their unqualified names. */
final class Catalog {

  private final ConnectorVersion version;
  private final Map<String, TableOptions> tables = new LinkedHashMap<>();
  private final Map<String, Node> views = new HashMap<>();

  Catalog(ConnectorVersion version) {
    this.version = version;
  }

  /** Returns this catalog without its views, whose operators belong to the job that made them. */
  Catalog forNextScript() {
    views.clear();
    return this;
  }

  void addTable(String name, TableOptions options) {
    views.remove(name);
    tables.put(name, options);
  }

  void addView(String name, Node query) {
    tables.remove(name);
    views.put(name, query);
  }

  Optional<TableOptions> table(String name) {
    return Optional.ofNullable(tables.get(name));
  }

  Optional<Node> view(String name) {
    return Optional.ofNullable(views.get(name));
  }

  /** Returns the sinks of the Kafka tables whose options show that they are written. */
  Stream<Sink> declaredSinks() {
    return tables.values().stream()
        .filter(table -> table.isKafka() && table.hasSinkOptions())
        .map(this::sink);
  }

  Sink sink(TableOptions table) {
    return table.sink(version);
  }
}
