package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.OutputVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Route;
import dev.eoslint.analyzer.model.guarantee.Topic;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Composes verdicts along topics. A topic is visited once for each guarantee that records can
 * arrive with, so the work is linear although the number of paths is not.
 */
final class Routes {

  private final List<PipelineVerdict> pipelines;
  private final Map<String, List<PipelineVerdict>> readers = new HashMap<>();
  private final Set<String> written = new HashSet<>();
  private final Set<Arrival> arrivals = new HashSet<>();
  private final Set<String> entered = new HashSet<>();
  private final Deque<Way> pending = new ArrayDeque<>();
  private final Map<Arrival, Route> routes =
      new TreeMap<>(Comparator.comparing(Arrival::place).thenComparing(Arrival::guarantee));

  private record Arrival(String place, Guarantee guarantee) {}

  /** A way into {@code next}, with what holds before it. */
  private record Way(
      List<String> before,
      List<String> topics,
      Guarantee guarantee,
      Optional<String> weakest,
      PipelineVerdict next) {}

  Routes(List<PipelineVerdict> pipelines) {
    this.pipelines = pipelines;
    for (PipelineVerdict pipeline : pipelines) {
      for (Topic topic : pipeline.inputs()) {
        if (topic.resolved()) {
          readers.computeIfAbsent(topic.name(), key -> new ArrayList<>()).add(pipeline);
        }
      }
      pipeline.outputs().stream()
          .map(OutputVerdict::topic)
          .filter(Topic::resolved)
          .forEach(topic -> written.add(topic.name()));
    }
  }

  List<Route> find() {
    pipelines.stream().filter(this::isFirst).forEach(this::start);
    run();
    // What is left lies on cycles that nothing in the sources feeds.
    for (PipelineVerdict pipeline : pipelines) {
      if (!entered.contains(pipeline.id())) {
        start(pipeline);
        run();
      }
    }
    return List.copyOf(routes.values());
  }

  private boolean isFirst(PipelineVerdict pipeline) {
    return pipeline.inputs().isEmpty()
        || pipeline.inputs().stream()
            .anyMatch(topic -> !topic.resolved() || !written.contains(topic.name()));
  }

  private void start(PipelineVerdict pipeline) {
    pending.add(new Way(List.of(), List.of(), Guarantee.EXACTLY_ONCE, Optional.empty(), pipeline));
  }

  private void run() {
    while (!pending.isEmpty()) {
      Way way = pending.removeFirst();
      PipelineVerdict pipeline = way.next();
      entered.add(pipeline.id());
      pipeline.outputs().forEach(output -> follow(way, output));
      pipeline.effects().forEach(effect -> end(route(way, effect.id(), effect.verdict())));
      if (pipeline.outputs().isEmpty() && pipeline.effects().isEmpty()) {
        end(route(way, pipeline.id(), pipeline.verdict()));
      }
    }
  }

  private void follow(Way way, OutputVerdict output) {
    Route route = route(way, output.id(), output.verdict());
    String topic = output.topic().name();
    List<PipelineVerdict> all =
        output.topic().resolved() ? readers.getOrDefault(topic, List.of()) : List.of();
    if (all.stream().allMatch(reader -> route.pipelines().contains(reader.id()))) {
      end(route);
    } else if (arrivals.add(new Arrival(topic, route.guarantee()))) {
      List<String> topics = append(way.topics(), topic);
      Optional<String> weakest = Optional.of(route.weakestLink());
      all.stream()
          .filter(reader -> !route.pipelines().contains(reader.id()))
          .map(reader -> new Way(route.pipelines(), topics, route.guarantee(), weakest, reader))
          .forEach(pending::add);
    }
  }

  private void end(Route route) {
    if (route.pipelines().size() > 1) {
      routes.putIfAbsent(new Arrival(route.destination(), route.guarantee()), route);
    }
  }

  private static Route route(Way way, String destination, Verdict link) {
    String id = way.next().id();
    Guarantee together = compose(way.guarantee(), link.guarantee());
    String weakest = way.weakest().filter(earlier -> together == way.guarantee()).orElse(id);
    return new Route(append(way.before(), id), way.topics(), destination, together, weakest);
  }

  /**
   * A key may derive from the offset, so no link is trusted to absorb an earlier link's duplicate.
   */
  static Guarantee compose(Guarantee first, Guarantee second) {
    if (first == Guarantee.NONE || second == Guarantee.NONE) {
      return Guarantee.NONE;
    } else if (first == Guarantee.UNKNOWN || second == Guarantee.UNKNOWN) {
      return Guarantee.UNKNOWN;
    } else if (first.satisfies(second)) {
      return second;
    }
    return second.satisfies(first) ? first : Guarantee.NONE;
  }

  private static List<String> append(List<String> list, String last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
