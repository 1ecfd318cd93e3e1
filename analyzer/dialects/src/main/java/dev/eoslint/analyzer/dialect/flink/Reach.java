package dev.eoslint.analyzer.dialect.flink;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which operators of a job the records of each Kafka source reach. It walks the graph once for each
 * operator that does more than pass records on, so a long chain of views is walked only from its
 * end.
 */
final class Reach {

  private final Map<Node, List<Node>> after = new HashMap<>();
  private final Map<Node, List<Node>> before = new HashMap<>();

  Reach(JobGraph job) {
    for (Node node : job.nodes()) {
      if (matters(node)) {
        Set<Node> upstream = node.upstream();
        upstream.stream()
            .filter(each -> each.as(Node.Reads.class).isPresent())
            .forEach(reader -> after.computeIfAbsent(reader, any -> new ArrayList<>()).add(node));
        if (node.as(Node.Writes.class).isPresent()) {
          before.put(node, upstream.stream().filter(Reach::matters).toList());
        }
      }
    }
  }

  private static boolean matters(Node node) {
    return node.doesWork() || node.as(Node.Unseen.class).isPresent();
  }

  /** Returns such operators after a source, in the order of the job. */
  List<Node> after(Node reader) {
    return after.getOrDefault(reader, List.of());
  }

  /** Returns a Kafka sink, and such operators before it. */
  List<Node> upTo(Node writer) {
    return before.getOrDefault(writer, List.of());
  }
}
