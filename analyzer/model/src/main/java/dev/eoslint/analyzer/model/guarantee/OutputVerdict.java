package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * What holds for the records that a pipeline sends to one topic.
 *
 * @param id the id of the pipeline, {@code ->} and the topic
 * @param sites the sends, at least one
 * @param mechanism a few words on what protects it, such as {@code transaction}; can be empty
 */
public record OutputVerdict(
    String id, Topic topic, List<Site> sites, String mechanism, Verdict verdict) {

  /** Copies the sites. */
  public OutputVerdict {
    sites = List.copyOf(sites);
  }
}
