package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the code adds to one execution environment. */
final class JobGraph {

  private final Site site;
  private final Optional<String> program;
  private final List<Node> nodes = new ArrayList<>();
  private final Map<Node, Site> twins = new HashMap<>();
  private final Catalog catalog;
  private Optional<ConfigMap> submitted = Optional.empty();
  private boolean hasUnknownConnector;

  /**
   * Starts an empty graph.
   *
   * @param program the main class that builds it
   */
  JobGraph(Site site, Optional<String> program, Catalog catalog) {
    this.catalog = catalog;
    this.site = site;
    this.program = program;
  }

  Site site() {
    return site;
  }

  Optional<String> program() {
    return program;
  }

  Catalog catalog() {
    return catalog;
  }

  List<Node> nodes() {
    return List.copyOf(nodes);
  }

  void add(Node node) {
    nodes.add(node);
  }

  /** Says that the job has a source or sink that could be one for Kafka. */
  void addUnknownConnector() {
    hasUnknownConnector = true;
  }

  boolean mayUseKafka() {
    return hasUnknownConnector
        || Node.upstreamOf(nodes).stream()
            .anyMatch(node ->
                node.as(Node.Reads.class).isPresent() || node.as(Node.Writes.class).isPresent());
  }

  /** Says that the sink at {@code twin} has the same prefix as {@code sink}. */
  void addTwin(Node sink, Site twin) {
    twins.put(sink, twin);
  }

  Optional<Site> twinOf(Node sink) {
    return Optional.ofNullable(twins.get(sink));
  }

  /**
   * Says that the job starts with {@code configuration}. What differs between starts is unknown.
   */
  void submit(ConfigMap configuration) {
    submitted =
        Optional.of(
            submitted
                .map(earlier -> (ConfigMap) HeapObject.join(earlier, configuration))
                .orElse(configuration));
  }

  /**
   * Returns the configuration that the code gives it, which is unknown if no start is in the
   * sources.
   */
  ConfigMap configuration() {
    return submitted.orElseGet(() -> ConfigMap.unknown());
  }
}
