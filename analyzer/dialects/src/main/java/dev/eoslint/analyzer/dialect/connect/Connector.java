package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A connector with the workers that may run it.
 *
 * @param type its class, or the alias of it
 * @param workers empty if none is in the sources
 * @param bound whether the files say that it runs on these workers, rather than just lie near them
 * @param json whether it is written as JSON, whatever the language of its file
 */
record Connector(
    String name,
    String type,
    ConnectConfig properties,
    List<Worker> workers,
    boolean bound,
    boolean json) {

  static final String CLASS = "connector.class";
  static final String EXACTLY_ONCE = "exactly.once.support";
  static final String BOUNDARY = "transaction.boundary";
  static final String MIRROR = "MirrorSourceConnector";

  Site site() {
    return properties.site();
  }

  Connector on(List<Worker> others, boolean certainly) {
    return new Connector(name, type, properties, others, certainly, json);
  }

  /** Returns the name of its class without the package. */
  String simpleType() {
    return Words.afterLastDot(type);
  }

  /** Connect takes a class's simple name, with or without the suffix, as its alias. */
  boolean is(String simpleName) {
    return simpleName.equals(simpleType()) || simpleName.equals(simpleType() + "Connector");
  }

  /** Every sink names its topics, but so do some sources, such as MirrorMaker. */
  boolean isSink() {
    return Guess.SINK_CONNECTOR.matches(simpleType())
        || (!Guess.SOURCE_CONNECTOR.matches(simpleType())
            && properties.get("topics").or(() -> properties.get("topics.regex")).isPresent());
  }

  boolean isDebeziumSource() {
    return type.startsWith("io.debezium.connector.") && !isSink();
  }

  /** Returns what all of its workers agree on. */
  <T> Optional<T> ofWorkers(Function<Worker, Optional<T>> question) {
    List<Optional<T>> answers = workers.stream().map(question).distinct().toList();
    return answers.size() == 1 ? answers.get(0) : Optional.empty();
  }

  /** Returns whether its workers write its records in transactions, if that is known. */
  Optional<Boolean> isTransactional() {
    return isSink() ? Optional.of(false) : ofWorkers(Worker::isExactlyOnce);
  }

  /** Returns the setting with which it refuses to run at least once. */
  Optional<Setting> requiresExactlyOnce() {
    return properties.when(EXACTLY_ONCE, "required").filter(any -> !isSink());
  }

  /** Returns the setting with which it drops the records that fail. */
  Optional<Setting> dropsFailures() {
    return properties
        .when("errors.tolerance", "all")
        .filter(any -> !isSink() || properties.isBlank("errors.deadletterqueue.topic.name"));
  }

  /**
   * Returns the setting that leaves the transactions to a class that does not override {@code
   * canDefineTransactionBoundaries}.
   */
  Optional<Setting> unsupportedBoundary() {
    return properties
        .when(BOUNDARY, "connector")
        .filter(any ->
            isDebeziumSource()
                || Stream.of(MIRROR, "FileStreamSourceConnector").anyMatch(this::is));
  }
}
