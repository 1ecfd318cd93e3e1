package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A verdict that gives up something that held in an earlier revision.
 *
 * @param pipeline the name of the pipeline
 * @param target the topic or call; empty if only the pipeline as a whole is weaker
 * @param site where the pipeline starts
 * @param before the earlier verdict of the target or, if the target is new, of its pipeline
 * @param causes the weaknesses and gaps that the earlier verdict did not have
 */
public record WeakenedGuarantee(
    String pipeline,
    String target,
    Site site,
    Guarantee before,
    Guarantee after,
    List<String> causes) {

  /** Copies the causes. */
  public WeakenedGuarantee {
    causes = List.copyOf(causes);
  }

  /**
   * Returns what {@code current} weakens, in its order. A new or removed pipeline weakens nothing.
   */
  public static List<WeakenedGuarantee> between(GuaranteeMap earlier, GuaranteeMap current) {
    return pairs(earlier, current)
        .filter(pair -> pair.old().isSearched() && pair.now().isSearched())
        .flatMap(pair -> between(pair.old(), pair.now()).stream())
        .toList();
  }

  /**
   * Returns whether {@code current} lacks the verdict of a pipeline that was exactly-once. A check
   * searches each transactional pipeline, so that one has lost its transaction.
   */
  public static boolean needSearch(GuaranteeMap earlier, GuaranteeMap current) {
    return pairs(earlier, current)
        .anyMatch(pair ->
            pair.old().verdict().guarantee() == Guarantee.EXACTLY_ONCE && !pair.now().isSearched());
  }

  private record Pair(PipelineVerdict old, PipelineVerdict now) {}

  /** Returns each pipeline of {@code current} that {@code earlier} has too. */
  private static Stream<Pair> pairs(GuaranteeMap earlier, GuaranteeMap current) {
    Set<String> ids =
        current.pipelines().stream().map(PipelineVerdict::id).collect(Collectors.toSet());
    List<PipelineVerdict> gone =
        earlier.pipelines().stream().filter(old -> !ids.contains(old.id())).toList();
    return current.pipelines().stream()
        .flatMap(now ->
            earlier.pipeline(now.id()).or(() -> renamed(now, gone)).stream()
                .map(old -> new Pair(old, now)));
  }

  /** A pipeline that was moved keeps its name, and one that was renamed keeps its inputs. */
  private static Optional<PipelineVerdict> renamed(
      PipelineVerdict pipeline, List<PipelineVerdict> gone) {
    List<PipelineVerdict> candidates =
        gone.stream()
            .filter(old -> old.name().equals(pipeline.name()) || readsTheSame(old, pipeline))
            .toList();
    return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
  }

  private static boolean readsTheSame(PipelineVerdict old, PipelineVerdict pipeline) {
    return old.module().equals(pipeline.module())
        && old.inputs().equals(pipeline.inputs())
        && old.inputs().stream().anyMatch(Topic::resolved);
  }

  private static List<WeakenedGuarantee> between(PipelineVerdict old, PipelineVerdict pipeline) {
    Map<String, Verdict> earlier = byTarget(old);
    List<WeakenedGuarantee> targets =
        byTarget(pipeline).entrySet().stream()
            .flatMap(it ->
                of(
                    pipeline,
                    it.getKey(),
                    earlier.getOrDefault(it.getKey(), old.verdict()),
                    it.getValue()))
            .toList();
    return targets.isEmpty()
        ? of(pipeline, "", old.verdict(), pipeline.verdict()).toList()
        : targets;
  }

  private static Stream<WeakenedGuarantee> of(
      PipelineVerdict pipeline, String target, Verdict before, Verdict after) {
    if (!after.guarantee().isWeakerThan(before.guarantee())) {
      return Stream.empty();
    }
    List<String> known = objections(before).toList();
    List<String> causes = objections(after).filter(it -> !known.contains(it)).toList();
    return Stream.of(
        new WeakenedGuarantee(
            pipeline.name(),
            target,
            pipeline.site(),
            before.guarantee(),
            after.guarantee(),
            causes));
  }

  private static Map<String, Verdict> byTarget(PipelineVerdict pipeline) {
    Map<String, Verdict> verdicts = new TreeMap<>();
    pipeline.outputs().forEach(output -> verdicts.put(output.topic().name(), output.verdict()));
    pipeline.effects().forEach(effect -> verdicts.put(effect.call(), effect.verdict()));
    return verdicts;
  }

  private static Stream<String> objections(Verdict verdict) {
    Grounds grounds = verdict.grounds();
    return Stream.concat(
            grounds.weaknesses().stream().map(Grounds.Weakness::text),
            grounds.gaps().stream().map(Grounds.Gap::reason))
        .distinct();
  }
}
