package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * What one pipeline guarantees.
 *
 * @param id unique in the map and free of line numbers: {@code orders:com.acme.OrderRelay.run}
 * @param name the class and method for people: {@code OrderRelay.run}
 * @param framework what people call the framework: {@code Spring Kafka}
 * @param module the folder of its module; empty for the root
 * @param site the poll, the listener's annotation, or whatever else starts it
 * @param inputs the topics that it reads; empty for a producer-only flow
 * @param outputs in the order of their ids
 * @param effects in the order of their ids
 * @param verdict what holds for all outputs and effects together, with all their grounds
 * @param promises what the user demands of it
 * @param extent the code that it runs and the settings of its clients
 * @param peer the repository from whose map it comes, and to which its sites are relative; empty
 *     for a pipeline of this one
 * @param transactional whether it is seen to commit offsets or send records in a Kafka transaction
 */
@Api
public record PipelineVerdict(
    String id,
    @Api String name,
    Flow.Kind kind,
    String framework,
    String module,
    @Api Site site,
    List<Topic> inputs,
    List<OutputVerdict> outputs,
    List<EffectVerdict> effects,
    @Api Verdict verdict,
    List<CostAdvice> advice,
    List<Promise> promises,
    List<Site> extent,
    Optional<String> peer,
    boolean transactional) {

  /** Copies the lists. */
  public PipelineVerdict {
    inputs = List.copyOf(inputs);
    outputs = List.copyOf(outputs);
    effects = List.copyOf(effects);
    advice = List.copyOf(advice);
    promises = List.copyOf(promises);
    extent = List.copyOf(extent);
  }

  /** Creates the verdict of a pipeline of this repository. */
  public PipelineVerdict(
      String id,
      String name,
      Flow.Kind kind,
      String framework,
      String module,
      Site site,
      List<Topic> inputs,
      List<OutputVerdict> outputs,
      List<EffectVerdict> effects,
      Verdict verdict,
      List<CostAdvice> advice,
      List<Promise> promises,
      List<Site> extent) {
    this(
        id,
        name,
        kind,
        framework,
        module,
        site,
        inputs,
        outputs,
        effects,
        verdict,
        advice,
        promises,
        extent,
        Optional.empty(),
        false);
  }

  /** Returns whether the run has searched it. If not, all its verdicts are {@code unknown}. */
  @Api
  public boolean isSearched() {
    return verdict.grounds().gaps().stream()
        .noneMatch(gap -> gap.kind() == Grounds.GapKind.NOT_SEARCHED);
  }

  /** Returns whether a finding or gap at {@code place} concerns this pipeline. */
  public boolean covers(Site place) {
    return extent.stream().anyMatch(part -> part.contains(place));
  }
}
