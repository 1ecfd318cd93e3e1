package dev.eoslint.analyzer.dialect.flink;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/**
 * Adds operators to a job, on one path through the code that builds it.
 *
 * @param options its configuration on this path
 * @param origin what its flows are called
 * @param path the calls that lead here
 * @param conditional whether a condition decides that this code runs
 */
record JobBuilder(
    JobGraph job,
    Options options,
    FlowFacts flows,
    Flow.Origin origin,
    List<CallStep> path,
    boolean conditional) {

  /** The options also hold the prefixes that this path has used, so two branches never meet. */
  private static final String USED = "used prefix ";

  Catalog catalog() {
    return job.catalog();
  }

  @CanIgnoreReturnValue
  Node add(Site site, List<Node> inputs, Node.Role role) {
    Node node = new Node(site, inputs, role);
    job.add(node);
    return node;
  }

  /** Adds an operator that runs no code of the application. */
  @CanIgnoreReturnValue
  Node pass(List<Node> inputs, Site site) {
    return add(site, inputs, new Node.Runs(List.of()));
  }

  Node read(Source source, Site site) {
    return add(site, List.of(), new Node.Reads(source, flows.add(site, origin)));
  }

  Node read(Optional<TableOptions> table, Site site) {
    return table
        .filter(TableOptions::isKafka)
        .map(TableOptions::source)
        .map(source -> read(source, source.creation()))
        .orElseGet(() -> new Node(site, List.of(), new Node.Unseen()));
  }

  /**
   * Adds a sink.
   *
   * @param certain whether it is the only sink that the code can add here
   */
  void write(Sink sink, List<Node> inputs, Site site, boolean certain) {
    Node node = add(site, inputs, new Node.Writes(sink, path));
    if (certain) {
      noteTwin(node, sink, Value.unknown());
    }
  }

  /** Bounded inserts may run in turn, and the planner may merge inserts into one table. */
  void write(Optional<TableOptions> table, List<Node> inputs, Site site) {
    Optional<Sink> sink = table.filter(TableOptions::isKafka).map(catalog()::sink);
    Node node =
        add(
            site,
            inputs,
            sink.<Node.Role>map(kafka -> new Node.Writes(kafka, path))
                .orElseGet(
                    () -> new Node.Unseen(table.filter(TableOptions::discardsRows).isPresent())));
    if (sink.isPresent() && node.isEndless()) {
      noteTwin(node, sink.get(), Value.known(sink.get().topics().get(0).display()));
    }
  }

  /** Says that the job starts with the configuration that it has now. */
  void submit() {
    job.submit(options.content());
  }

  /** Says that the job runs to its end, so that later sinks do not meet the earlier ones. */
  void execute() {
    submit();
    options.content().entries().keySet().stream()
        .filter(key -> key.startsWith(USED))
        .forEach(key -> options.change(map -> map.without(key)));
  }

  /** Sinks with the same known {@code target} count as one. */
  private void noteTwin(Node node, Sink sink, Value target) {
    Optional<Value> prefix =
        sink.identity().map(TransactionalIdentity::value).filter(Value::isConstantInProcess);
    if (prefix.isEmpty()) {
      return;
    }
    String servers =
        sink.properties()
            .lastSetting("bootstrap.servers")
            .map(setting -> setting.value().display())
            .orElse("");
    String key = USED + prefix.get().display() + " on " + servers;
    Optional.ofNullable(options.content().entries().get(key))
        .filter(earlier -> !earlier.conditional() || !conditional)
        .filter(earlier -> target.text().isEmpty() || !target.text().equals(earlier.value().text()))
        .ifPresent(earlier -> job.addTwin(node, earlier.site()));
    options.put(key, AbstractValue.of(target), node.site());
  }
}
