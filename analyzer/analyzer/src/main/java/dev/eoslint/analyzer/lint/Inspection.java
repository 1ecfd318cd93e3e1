package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.DeadBranch;
import dev.eoslint.analyzer.model.DeployedSetting;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.model.UsedGuess;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the analysis has made of the code of one pipeline, for those who ask why.
 *
 * @param code the methods and functions that it runs
 * @param suspects in the order of their sites
 * @param deadBranches the code with work that it is taken never to run
 * @param guesses what it has guessed from names, in the order of their sites
 * @param settings its main settings in each environment
 * @param fixContexts what a fix needs to know about each of its flows
 */
public record Inspection(
    PipelineVerdict pipeline,
    List<Site> code,
    List<Suspect> suspects,
    List<DeadBranch> deadBranches,
    List<UsedGuess> guesses,
    List<DeployedSetting> settings,
    List<FixContext> fixContexts) {

  /** Copies the lists. */
  public Inspection {
    code = List.copyOf(code);
    suspects = List.copyOf(suspects);
    deadBranches = List.copyOf(deadBranches);
    guesses = List.copyOf(guesses);
    settings = List.copyOf(settings);
    fixContexts = List.copyOf(fixContexts);
  }

  static Inspection of(
      PipelineVerdict verdict,
      List<Flow> flows,
      List<DeployedSetting> settings,
      UnaryOperator<String> mask) {
    return new Inspection(
        verdict,
        flows.stream()
            .flatMap(flow ->
                Stream.of(
                    List.of(flow.origin().declaration()), flow.reached(), flow.review().code()))
            .flatMap(List::stream)
            .distinct()
            .toList(),
        flows.stream()
            .flatMap(flow -> flow.review().suspects().stream())
            .map(it ->
                new Suspect(
                    it.site(),
                    it.kind(),
                    it.name(),
                    it.outcome(),
                    mask.apply(it.reason()),
                    it.evidence(),
                    it.form()))
            .distinct()
            .sorted(Comparator.comparing(Suspect::site))
            .toList(),
        flows.stream()
            .flatMap(flow -> flow.review().deadBranches().stream())
            .map(branch -> branch.masked(mask))
            .distinct()
            .toList(),
        flows.stream()
            .flatMap(flow -> flow.review().guesses().stream())
            .distinct()
            .sorted(Comparator.comparing(UsedGuess::site))
            .toList(),
        settings,
        flows.stream().map(flow -> flow.fixContext()).distinct().toList());
  }
}
