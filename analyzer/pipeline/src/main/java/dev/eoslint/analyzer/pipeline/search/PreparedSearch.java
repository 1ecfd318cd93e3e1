package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.checker.ModelChecker;
import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.checker.SearchBudget;
import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.program.Program;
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
 * @param budget that of the first attempt
 */
public record PreparedSearch(
    FlowCode code,
    List<Programs.Plan> plans,
    List<Programs.Described> programs,
    boolean skipped,
    SearchBudget budget) {
  public static PreparedSearch of(FlowCode code, List<Programs.Plan> plans) {
    return new PreparedSearch(
        code,
        plans,
        plans.stream().flatMap(plan -> plan.lower().stream()).toList(),
        false,
        SearchBudget.FULL);
  }

  /** Returns a search that finds nothing. */
  public static PreparedSearch skipped(FlowCode code) {
    return new PreparedSearch(code, List.of(), List.of(), true, SearchBudget.FULL);
  }

  /** Returns this search with the full budget only for a program that turns out to harm a send. */
  public PreparedSearch startingSmall() {
    return new PreparedSearch(code, plans, programs, skipped, SearchBudget.SMALL);
  }

  /** Runs the checker, and returns a result for each program. */
  public List<Result> run(Progress progress) {
    return programs.stream().map(each -> check(each.program(), progress)).toList();
  }

  private Result check(Program program, Progress progress) {
    Result first = ModelChecker.check(program, budget, progress::checkCancelled);
    return budget == SearchBudget.FULL
            || first.complete()
            || first.violations().stream().noneMatch(Violation::harmsSendOfCaller)
        ? first
        : ModelChecker.check(program, SearchBudget.FULL, progress::checkCancelled);
  }
}
