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
 */
public record Review(
    List<Site> code,
    List<Suspect> suspects,
    List<DeadBranch> deadBranches,
    List<UsedGuess> guesses,
    Set<FlowTrait> unsearched) {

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
