package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Reachable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** An operator in the graph of a job. Nodes are equal only to themselves. */
final class Node {

  private final Site site;
  private final List<Node> inputs;
  private final Role role;

  Node(Site site, List<Node> inputs, Role role) {
    this.site = site;
    this.inputs = inputs.stream().distinct().toList();
    this.role = role;
  }

  /** What an operator does. */
  sealed interface Role {}

  /** Reads Kafka. Its flow takes in what the code after it does. */
  record Reads(Source source, FlowFact flow) implements Role {}

  /**
   * Runs code of the application, or only passes records on.
   *
   * @param processing what the code does for each record
   */
  record Runs(List<PipelineFact> processing) implements Role {}

  /**
   * Writes to Kafka.
   *
   * @param path the calls that lead to the place that adds the sink
   */
  record Writes(Sink sink, List<CallStep> path) implements Role {}

  /**
   * Reads, processes or writes records with a connector or function that is not in the sources.
   *
   * @param discards whether it is known to only print or drop them
   */
  record Unseen(boolean discards) implements Role {
    Unseen() {
      this(false);
    }
  }

  Site site() {
    return site;
  }

  /** Returns its role, if it is of this form. */
  <T extends Role> Optional<T> as(Class<T> form) {
    return Optional.of(role).filter(form::isInstance).map(form::cast);
  }

  /** Returns this node and all that records pass before it. */
  Set<Node> upstream() {
    return upstreamOf(List.of(this));
  }

  /** Returns these nodes and all that records pass before them. */
  static Set<Node> upstreamOf(List<Node> nodes) {
    return Reachable.from(nodes, node -> node.inputs);
  }

  /** Returns the Kafka sources that feed it. */
  Stream<Reads> sources() {
    return upstream().stream().flatMap(node -> node.as(Reads.class).stream());
  }

  /** Returns the flows that records of {@code nodes} belong to. */
  static List<FlowFact> flowsOf(List<Node> nodes) {
    return nodes.stream().flatMap(Node::sources).map(Reads::flow).distinct().toList();
  }

  /** Returns whether a Kafka source that never ends feeds it. */
  boolean isEndless() {
    return sources().anyMatch(reads -> reads.source().endless());
  }

  /** Returns what the application's code does here for each record. */
  Stream<Action> actions() {
    return as(Runs.class).stream()
        .flatMap(runs -> runs.processing().stream())
        .flatMap(processing -> processing.actions().stream());
  }

  /** Returns whether something can depend on a record's reaching it. */
  boolean doesWork() {
    return role instanceof Writes
        || (role instanceof Unseen unseen && !unseen.discards())
        || actions().findAny().isPresent();
  }
}
