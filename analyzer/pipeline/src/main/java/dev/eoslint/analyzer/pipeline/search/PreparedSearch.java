package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.checker.ModelChecker;
import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.source.Progress;
import java.util.List;

/**
 * The programs of one pipeline, translated ("lowered") and ready for the model checker to run.
 * Translating reads the symbols of the unit, which belong to one thread. The checker reads only the
 * programs, so it can run for several pipelines at once.
 *
 * @param skipped whether the run has no use for this search, which then has no programs
 */
public record PreparedSearch(
    FlowCode code, List<Programs.Plan> plans, List<Programs.Described> programs, boolean skipped) {
  public static PreparedSearch of(FlowCode code, List<Programs.Plan> plans) {
    return new PreparedSearch(
        code, plans, plans.stream().flatMap(plan -> plan.lower().stream()).toList(), false);
  }

  /** Returns a search that finds nothing. */
  public static PreparedSearch skipped(FlowCode code) {
    return new PreparedSearch(code, List.of(), List.of(), true);
  }

  /** Runs the checker, and returns a result for each program. */
  public List<Result> run(Progress progress) {
    return programs.stream()
        .map(each -> ModelChecker.check(each.program(), progress::checkCancelled))
        .toList();
  }
}
