package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Promise;
import dev.eoslint.analyzer.verdict.NamedPipeline;
import dev.eoslint.analyzer.verdict.Verdicts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The guarantees that comments and settings demand, matched with the pipelines of a run. */
final class Promises {

  private final Verdicts verdicts;
  private final Map<String, List<Promise>> byPipeline = new HashMap<>();
  private final List<PromiseComment> idleComments = new ArrayList<>();
  private final List<GuaranteeSetting> idleSettings = new ArrayList<>();

  Promises(
      Verdicts verdicts,
      List<PromiseComment> comments,
      List<GuaranteeSetting> settings,
      String home) {
    this.verdicts = verdicts;
    Map<String, List<NamedPipeline>> byFile =
        verdicts.pipelines().stream()
            .collect(
                Collectors.groupingBy(pipeline -> pipeline.first().origin().declaration().file()));
    Map<String, List<NamedPipeline>> byEntry =
        verdicts.pipelines().stream()
            .collect(Collectors.groupingBy(pipeline -> pipeline.first().entry().file()));
    for (PromiseComment comment : comments) {
      String file = comment.site().file();
      Stream<NamedPipeline> near =
          Stream.concat(
              byFile.getOrDefault(file, List.of()).stream(),
              byEntry.getOrDefault(file, List.of()).stream());
      List<NamedPipeline> meant =
          preferConsumers(near.filter(pipeline -> comment.isAbout(pipeline.first())).toList());
      if (meant.isEmpty() || comment.guarantee().isEmpty()) {
        idleComments.add(comment);
      } else {
        meant.forEach(
            pipeline -> add(pipeline, new Promise(comment.guarantee().get(), comment.site())));
      }
    }
    for (GuaranteeSetting setting : settings) {
      List<NamedPipeline> meant =
          verdicts.pipelines().stream().filter(pipeline -> means(setting, pipeline, home)).toList();
      meant.forEach(pipeline -> add(pipeline, setting.promise()));
      if (meant.isEmpty()) {
        idleSettings.add(setting);
      }
    }
  }

  /** The file of a service speaks only of that service. One above it has ids from the root. */
  private static boolean means(GuaranteeSetting setting, NamedPipeline pipeline, String home) {
    String module = pipeline.first().module().root();
    if (home.isEmpty() || !(module + "/").startsWith(home + "/")) {
      return !setting.promise().site().file().startsWith(home + "/")
          && setting.matchesAny(names(pipeline));
    }
    return setting.matchesAny(names(pipeline))
        || setting.matchesAny(List.of(home + (module.equals(home) ? ":" : "/") + pipeline.id()));
  }

  /** Returns the words that one can promise. */
  static List<String> words() {
    return Stream.of(
            Guarantee.EXACTLY_ONCE,
            Guarantee.EFFECTIVELY_ONCE,
            Guarantee.AT_LEAST_ONCE,
            Guarantee.AT_MOST_ONCE)
        .map(Guarantee::label)
        .toList();
  }

  static Optional<Guarantee> guarantee(String word) {
    return Guarantee.labelled(word).filter(guarantee -> words().contains(word));
  }

  /** A method or class that consumes may also send a record at its start. */
  private static List<NamedPipeline> preferConsumers(List<NamedPipeline> all) {
    List<NamedPipeline> consuming =
        all.stream()
            .filter(pipeline -> pipeline.first().origin().kind() != Flow.Kind.PRODUCER)
            .toList();
    return consuming.isEmpty() ? all : consuming;
  }

  /** Returns what the settings can call a pipeline. Only its id tells it from its namesakes. */
  static List<String> names(NamedPipeline pipeline) {
    Flow.Origin origin = pipeline.first().origin();
    return pipeline.isBesideConsumer()
        ? List.of(pipeline.id())
        : List.of(pipeline.id(), origin.qualifiedName(), origin.name());
  }

  private void add(NamedPipeline pipeline, Promise promise) {
    List<Promise> known = byPipeline.computeIfAbsent(pipeline.id(), id -> new ArrayList<>());
    if (!known.contains(promise)) {
      known.add(promise);
    }
  }

  List<NamedPipeline> pipelines() {
    return verdicts.pipelines();
  }

  /** Returns the verdicts of the pipelines that pass {@code filter}, with their promises. */
  List<PipelineVerdict> judge(Predicate<NamedPipeline> filter) {
    return verdicts.pipelines().stream()
        .filter(filter)
        .map(
            pipeline -> verdicts.judge(pipeline, byPipeline.getOrDefault(pipeline.id(), List.of())))
        .toList();
  }

  List<Inspection> inspections(UnaryOperator<String> mask) {
    return verdicts.pipelines().stream()
        .map(each ->
            Inspection.of(
                verdicts.judge(each, List.of()), each.flows(), verdicts.settingsOf(each), mask))
        .toList();
  }

  /** Returns the verdicts of the pipelines with a promise. */
  List<PipelineVerdict> promised() {
    return judge(pipeline -> byPipeline.containsKey(pipeline.id()));
  }

  /** Returns whether the pipeline of {@code flow} promises more than at-most-once. */
  boolean rulesOutLoss(Flow flow) {
    return promisesOf(flow).anyMatch(promise -> promise.guarantee() != Guarantee.AT_MOST_ONCE);
  }

  /** Returns whether the pipeline of a flow has any promise. */
  boolean covers(Flow flow) {
    return promisesOf(flow).findAny().isPresent();
  }

  private Stream<Promise> promisesOf(Flow flow) {
    return verdicts.pipelines().stream()
        .filter(pipeline ->
            pipeline.flows().stream().anyMatch(each -> each.entry().equals(flow.entry())))
        .flatMap(pipeline -> byPipeline.getOrDefault(pipeline.id(), List.of()).stream());
  }

  /** Returns the comments that are malformed or stand at no pipeline. */
  List<PromiseComment> idleComments() {
    return List.copyOf(idleComments);
  }

  List<GuaranteeSetting> idleSettings() {
    return List.copyOf(idleSettings);
  }
}
