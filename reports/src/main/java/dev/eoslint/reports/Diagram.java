package dev.eoslint.reports;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.OutputVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Pipelines that topics connect, as a graph that any format can draw. */
record Diagram(List<PipelineVerdict> pipelines, List<Node> nodes, List<Edge> edges) {

  enum Kind {
    TOPIC,
    PIPELINE,
    EFFECT
  }

  /**
   * A box.
   *
   * @param id that of the pipeline or effect; unique within its kind
   * @param detail a second line; can be empty
   * @param mechanism what protects an effect; can be empty
   * @param ofPeer whether it is a pipeline or an effect of another repository
   */
  record Node(
      Kind kind,
      String id,
      String title,
      String detail,
      Optional<Guarantee> guarantee,
      boolean dropsRecords,
      String mechanism,
      boolean ofPeer) {}

  /**
   * An arrow.
   *
   * @param guarantee that of an output or effect; empty for an input
   */
  record Edge(
      Node from, Node to, Optional<Guarantee> guarantee, boolean dropsRecords, String mechanism) {}

  /** Returns the connected parts of a map, the largest first, and those of peers alone last. */
  static List<Diagram> allOf(GuaranteeMap map) {
    Map<Topic, List<PipelineVerdict>> users = new HashMap<>();
    Map<String, PipelineVerdict> left = new LinkedHashMap<>();
    for (PipelineVerdict pipeline : map.pipelines()) {
      left.put(pipeline.id(), pipeline);
      sharedTopics(pipeline)
          .forEach(topic -> users.computeIfAbsent(topic, key -> new ArrayList<>()).add(pipeline));
    }
    List<Diagram> diagrams = new ArrayList<>();
    for (PipelineVerdict first : map.pipelines()) {
      if (left.remove(first.id()) == null) {
        continue;
      }
      List<PipelineVerdict> connected = new ArrayList<>(List.of(first));
      for (int next = 0; next < connected.size(); next++) {
        for (Topic topic : sharedTopics(connected.get(next)).toList()) {
          for (PipelineVerdict user : users.getOrDefault(topic, List.of())) {
            if (left.remove(user.id()) != null) {
              connected.add(user);
            }
          }
        }
      }
      connected.sort(
          Comparator.comparing((PipelineVerdict each) -> each.peer().isPresent())
              .thenComparing(PipelineVerdict::id));
      diagrams.add(of(connected));
    }
    diagrams.sort(
        Comparator.comparing((Diagram each) -> each.pipelines.get(0).peer().isPresent())
            .thenComparingInt(diagram -> -diagram.pipelines.size()));
    return diagrams;
  }

  private static Stream<Topic> sharedTopics(PipelineVerdict pipeline) {
    return Stream.concat(
            pipeline.inputs().stream(), pipeline.outputs().stream().map(OutputVerdict::topic))
        .filter(Topic::resolved);
  }

  private static Diagram of(List<PipelineVerdict> pipelines) {
    Set<Node> nodes = new LinkedHashSet<>();
    List<Edge> edges = new ArrayList<>();
    for (PipelineVerdict pipeline : pipelines) {
      Node box = node(pipeline);
      for (Topic input : pipeline.inputs()) {
        Node topic = node(input, pipeline.id() + "<-" + input.name());
        nodes.add(topic);
        edges.add(new Edge(topic, box, Optional.empty(), false, ""));
      }
      nodes.add(box);
      for (OutputVerdict output : pipeline.outputs()) {
        Node topic = node(output.topic(), output.id());
        nodes.add(topic);
        edges.add(
            new Edge(
                box,
                topic,
                Optional.of(output.verdict().guarantee()),
                output.verdict().dropsRecords(),
                output.mechanism()));
      }
      for (EffectVerdict effect : pipeline.effects()) {
        Optional<Guarantee> guarantee = Optional.of(effect.verdict().guarantee());
        Node system =
            new Node(
                Kind.EFFECT,
                effect.id(),
                effect.system(),
                effect.call(),
                guarantee,
                effect.verdict().dropsRecords(),
                effect.mechanism(),
                pipeline.peer().isPresent());
        nodes.add(system);
        edges.add(
            new Edge(box, system, guarantee, effect.verdict().dropsRecords(), effect.mechanism()));
      }
    }
    return new Diagram(List.copyOf(pipelines), List.copyOf(nodes), List.copyOf(edges));
  }

  private static Node node(PipelineVerdict pipeline) {
    String module = pipeline.module().isEmpty() ? "" : " in " + Folders.name(pipeline.module());
    return new Node(
        Kind.PIPELINE,
        pipeline.id(),
        pipeline.name(),
        pipeline.peer().map("peer %s: "::formatted).orElse("") + pipeline.kind().label() + module,
        Optional.of(pipeline.verdict().guarantee()),
        pipeline.verdict().dropsRecords(),
        "",
        pipeline.peer().isPresent());
  }

  /** A topic that its name does not identify gets a box for each {@code use}. */
  private static Node node(Topic topic, String use) {
    return new Node(
        Kind.TOPIC,
        topic.resolved() ? topic.name() : use,
        topic.name(),
        topic.resolved() ? "" : "name not resolved",
        Optional.empty(),
        false,
        "",
        false);
  }
}
