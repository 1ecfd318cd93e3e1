package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.checker.EarlyCommitSearch;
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
 * @param extent how far the run needs this pipeline searched
 */
public record PreparedSearch(
    FlowCode code, List<Programs.Plan> plans, List<Programs.Described> programs, Extent extent) {

  /** How far a pipeline is searched. */
  public enum Extent {
    /** Not at all, so it has no programs. */
    NONE,
    /** In full if a short search shows that it may commit early, and otherwise no further. */
    IF_COMMITS_EARLY,
    FULL
  }

  public static PreparedSearch of(FlowCode code, List<Programs.Plan> plans, Extent extent) {
    return new PreparedSearch(
        code, plans, plans.stream().flatMap(plan -> plan.lower().stream()).toList(), extent);
  }

  /** Returns a search that finds nothing. */
  public static PreparedSearch skipped(FlowCode code) {
    return new PreparedSearch(code, List.of(), List.of(), Extent.NONE);
  }

  public boolean isSkipped() {
    return extent == Extent.NONE;
  }

  /** Returns this search if it is needed, and otherwise a skipped one. It may run the checker. */
  public PreparedSearch screened(Progress progress) {
    return extent != Extent.IF_COMMITS_EARLY
            || programs.stream()
                .anyMatch(
                    each -> EarlyCommitSearch.mayFindAny(each.program(), progress::checkCancelled))
        ? this
        : skipped(code);
  }

  /** Runs the checker, and returns a result for each program. */
  public List<Result> run(Progress progress) {
    return programs.stream()
        .map(each -> ModelChecker.check(each.program(), progress::checkCancelled))
        .toList();
  }
}
