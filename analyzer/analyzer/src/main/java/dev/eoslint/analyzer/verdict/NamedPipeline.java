package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Topic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A pipeline with its id.
 *
 * @param flows each way on which the analysis reached it, at least one
 */
public record NamedPipeline(String id, List<Flow> flows) {

  private static final String PRODUCER = "(producer)";

  /** Returns what all its flows share. */
  public Flow first() {
    return flows.get(0);
  }

  /** Returns whether it only sends, and starts in a method that also holds a consuming pipeline. */
  public boolean isBesideConsumer() {
    return id.endsWith(PRODUCER);
  }

  private record Place(ApplicationModule module, Site entry, String name, Flow.Kind kind) {

    static Place of(Flow flow) {
      return new Place(
          flow.module(), flow.entry(), flow.origin().qualifiedName(), flow.origin().kind());
    }
  }

  /** An id depends on no other pipelines than those that share its module, class and method. */
  static List<NamedPipeline> of(
      List<Flow> flows, UnaryOperator<String> mask, UnaryOperator<String> folder) {
    Map<String, List<List<Flow>>> byName = new TreeMap<>();
    for (List<Flow> atPlace :
        grouped(flows.stream().filter(flow -> !isHelper(flow)).toList(), Place::of)) {
      boolean seenWithConsumer = atPlace.stream().anyMatch(flow -> flow.consumer().isPresent());
      List<Flow> best =
          atPlace.stream()
              .filter(flow -> flow.consumer().isPresent() || !seenWithConsumer)
              .toList();
      for (List<Flow> same : grouped(best, NamedPipeline::topics)) {
        byName.computeIfAbsent(baseId(same.get(0), folder), id -> new ArrayList<>()).add(same);
      }
    }
    Map<String, NamedPipeline> byId = new TreeMap<>();
    byName.forEach((base, group) -> {
      for (List<Flow> same : group) {
        String id = mask.apply(base + suffix(same.get(0), group));
        String unique = id;
        for (int number = 2; byId.containsKey(unique); number++) {
          unique = id + "#" + number;
        }
        byId.put(unique, new NamedPipeline(unique, same));
      }
    });
    return byId.values().stream()
        .filter(it -> !it.flows().stream().allMatch(NamedPipeline::isUnusedSource))
        .toList();
  }

  /** It still counts for the ids of the others, so that they stay when code begins to use it. */
  private static boolean isUnusedSource(Flow flow) {
    return flow.origin().kind() == Flow.Kind.TOPOLOGY
        && flow.claims().isEmpty()
        && flow.outputs().isEmpty()
        && flow.grounds().gaps().isEmpty();
  }

  /** A method that only applies operators to the stream of an unseen caller is no pipeline. */
  private static boolean isHelper(Flow flow) {
    return flow.origin().kind() == Flow.Kind.TOPOLOGY
        && flow.inputs().isEmpty()
        && flow.effects().isEmpty()
        && flow.outputs().stream()
            .flatMap(output -> Topics.of(output.topic()))
            .noneMatch(Topic::resolved);
  }

  private static <K> Collection<List<Flow>> grouped(List<Flow> flows, Function<Flow, K> key) {
    return flows.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private static String baseId(Flow flow, UnaryOperator<String> folder) {
    String root = folder.apply(flow.module().root());
    return (root.isEmpty() ? "" : root + ":") + flow.origin().qualifiedName();
  }

  private static String suffix(Flow flow, List<List<Flow>> sameName) {
    long consuming =
        sameName.stream().filter(each -> each.get(0).origin().kind() != Flow.Kind.PRODUCER).count();
    if (flow.origin().kind() == Flow.Kind.PRODUCER) {
      return consuming > 0 ? PRODUCER : "";
    }
    return consuming > 1 && !topics(flow).isEmpty() ? "(" + topics(flow) + ")" : "";
  }

  private static String topics(Flow flow) {
    return Topics.of(flow.inputs()).stream().map(Topic::name).collect(Collectors.joining(","));
  }
}
