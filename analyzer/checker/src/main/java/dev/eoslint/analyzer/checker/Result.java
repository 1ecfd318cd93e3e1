package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.Visit;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the model checker has found for one program: the losses and duplicates, and how much of the
 * code the search has covered. The coverage tells whether finding no violation means anything.
 *
 * @param violations one for each cause, place and step: the first that was found without a doubt,
 *     or else the first
 * @param doubts the places where a run had to guess
 * @param reached the steps that some run has executed
 * @param examined those whose loss the search would have seen
 * @param noticed for each send that was made to fail, whether the code has always reacted to that
 * @param guards what keeps a finished record from repeating each step, if anything does
 * @param commits whether a run without faults moves on past its records
 * @param complete whether the search ended within its bounds
 * @param retries what each {@link Violation.Cause#RETRIES_EXHAUSTED} has tried, by its site
 * @param skipsMalformed the handlers that end the failure of a record that cannot be parsed
 * @param standIns the lost sends that only a failure of other work leads to
 * @param holding the calls that some run has seen put a record into a collection
 * @param openRetries the ways in which a retry may differ from the first run, without proof
 * @param refutedChecks for each call that a finished record repeats and that nothing is seen to
 *     guard, the lookups and inserts that have let it pass
 * @param visits the calls of databases in each run without faults
 * @param neverCommitted the sends that the code aborts in some run, and commits in none
 */
public record Result(
    List<Violation> violations,
    Map<Site, Run.Doubt> doubts,
    Set<Step> reached,
    Set<Step> examined,
    Map<Step, Boolean> noticed,
    Map<Step, Site> guards,
    boolean commits,
    boolean complete,
    Map<Site, Retries> retries,
    Set<Site> skipsMalformed,
    Set<Step> standIns,
    Set<Site> holding,
    List<Divergence> openRetries,
    Map<Step, Set<Site>> refutedChecks,
    List<List<Visit>> visits,
    List<Step> neverCommitted) {
  /** The attempts of a call, and the waits between them as far as they are known. */
  public record Retries(int attempts, long backOffMillis) {}
}
