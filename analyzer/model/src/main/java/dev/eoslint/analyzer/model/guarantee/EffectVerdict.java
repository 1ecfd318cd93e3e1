package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * What holds for one kind of call with which a pipeline changes something outside Kafka.
 *
 * @param id the id of the pipeline, {@code =>} and the call
 * @param call class and method: {@code RestTemplate.postForObject}
 * @param kind what it does; {@link EffectKind#domain} is the kind of system that it reaches
 * @param sites the calls, at least one
 * @param mechanism a few words on what protects it, such as {@code idempotent}; can be empty
 */
public record EffectVerdict(
    String id, String call, EffectKind kind, List<Site> sites, String mechanism, Verdict verdict) {

  /** Copies the sites. */
  public EffectVerdict {
    sites = List.copyOf(sites);
  }

  /** Returns what people call the external system: {@code relational database}. */
  public String system() {
    return kind.domain().phrase().replaceFirst("^the ", "");
  }
}
