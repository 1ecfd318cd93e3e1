package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.DeployedSetting;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The verdicts of an application. Each pipeline is only judged when it is asked for. */
public final class Verdicts {

  private final List<NamedPipeline> pipelines;
  private final Map<String, List<DeployedFlow>> flowsById = new TreeMap<>();
  private final UnaryOperator<String> mask;
  private final UnaryOperator<String> folder;

  /**
   * Prepares the verdicts.
   *
   * @param gaps what was not checked, whether or not the run reports on its file
   * @param mask removes credentials from a text
   * @param folder gives what ids call the folder of a module
   */
  public Verdicts(
      List<DeployedModel> models,
      List<CoverageGap> gaps,
      UnaryOperator<String> mask,
      UnaryOperator<String> folder) {
    for (DeployedModel model : models) {
      Surroundings surroundings = new Surroundings(model.application(), gaps);
      for (NamedPipeline pipeline : NamedPipeline.of(model.application().flows(), mask, folder)) {
        List<DeployedFlow> known =
            flowsById.computeIfAbsent(pipeline.id(), first -> new ArrayList<>());
        pipeline
            .flows()
            .forEach(flow ->
                known.add(
                    new DeployedFlow(
                        flow, model.environments().getOrDefault(flow.module(), ""), surroundings)));
      }
    }
    this.pipelines =
        flowsById.entrySet().stream()
            .map(each ->
                new NamedPipeline(
                    each.getKey(), each.getValue().stream().map(DeployedFlow::flow).toList()))
            .toList();
    this.folder = folder;
    this.mask = mask;
  }

  /** Returns the pipelines in the order of their ids. */
  public List<NamedPipeline> pipelines() {
    return pipelines;
  }

  /** Returns the verdict of one pipeline, which holds in all its environments. */
  public PipelineVerdict judge(NamedPipeline pipeline, List<Promise> promises) {
    return new PipelineJudge(pipeline, flowsOf(pipeline), mask).judge(promises, folder);
  }

  /** Returns the main settings of a pipeline's clients in each environment. */
  public List<DeployedSetting> settingsOf(NamedPipeline pipeline) {
    return flowsOf(pipeline).stream()
        .flatMap(flow -> flow.settings(mask))
        .distinct()
        .sorted(Comparator.comparing(DeployedSetting::setting))
        .toList();
  }

  private List<DeployedFlow> flowsOf(NamedPipeline pipeline) {
    return flowsById.getOrDefault(pipeline.id(), List.of());
  }

  /** Returns the map of these pipelines, with the routes among them. */
  public static GuaranteeMap map(List<PipelineVerdict> pipelines) {
    return new GuaranteeMap(pipelines, new Routes(pipelines).find());
  }
}
