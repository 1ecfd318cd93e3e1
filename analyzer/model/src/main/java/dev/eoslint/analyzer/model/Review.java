package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Set;

/**
 * What the suspect pass has made of a flow.
 *
 * @param code the methods and functions that it has walked
 * @param suspects in the order of their sites
 * @param deadBranches the code with work that it is taken never to run
 * @param guesses what it has guessed from names, in the order of their sites
 * @param unsearched the traits of a flow that the run did not search; empty if it did
 * @param retries what the advice on its retries has to allow for
 */
public record Review(
    List<Site> code,
    List<Suspect> suspects,
    List<DeadBranch> deadBranches,
    List<UsedGuess> guesses,
    Set<FlowTrait> unsearched,
    RetryContext retries) {

  /** That of a flow without code. */
  public static final Review NONE =
      new Review(List.of(), List.of(), List.of(), List.of(), Set.of(), RetryContext.NONE);

  /** Copies the lists. */
  public Review {
    code = List.copyOf(code);
    suspects = List.copyOf(suspects);
    deadBranches = List.copyOf(deadBranches);
    guesses = List.copyOf(guesses);
    unsearched = Set.copyOf(unsearched);
  }

  /** Returns whether the run has looked for losses and duplicates in the flow. */
  public boolean isSearched() {
    return unsearched.isEmpty();
  }
}
