package dev.eoslint.analyzer.model.guarantee;

import java.util.List;

/**
 * What holds from end to end for records that pass through several pipelines.
 *
 * @param pipelines the ids of the pipelines, at least two, upstream first
 * @param topics the topics between them, one fewer
 * @param destination the id of the last output or effect, or of the last pipeline if it has none
 * @param guarantee what all links guarantee together
 * @param weakestLink the id of the pipeline that lowers the route to that guarantee
 */
public record Route(
    List<String> pipelines,
    List<String> topics,
    String destination,
    Guarantee guarantee,
    String weakestLink) {

  /** Copies the lists. */
  public Route {
    pipelines = List.copyOf(pipelines);
    topics = List.copyOf(topics);
  }
}
