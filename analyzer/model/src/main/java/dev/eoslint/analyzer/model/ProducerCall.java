package dev.eoslint.analyzer.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A call of the transactional protocol of a producer, as it was seen on one way through the code.
 *
 * @param site the call
 * @param kind what is called
 * @param before the protocol states that the producer can be in before the call; several where
 *     several paths lead here
 * @param producer the producer, if its creation is seen
 * @param conditional whether a condition inside the loop around it decides on the call
 * @param path the calls that lead here from an entry point, outermost first
 * @param proofs how far it is proven that a run makes the call in each of the states
 */
public record ProducerCall(
    Site site,
    Kind kind,
    List<ProducerState> before,
    Optional<Producer> producer,
    boolean conditional,
    List<CallStep> path,
    Map<ProducerState, Proof> proofs) {

  /** Copies the lists. */
  public ProducerCall {
    before = List.copyOf(before);
    path = List.copyOf(path);
    proofs = Map.copyOf(proofs);
  }

  /** Returns how far it is proven that a run makes the call in {@code state}. */
  public Proof proofOf(ProducerState state) {
    return proofs.getOrDefault(state, Proof.UNKNOWN_PATH);
  }

  /** Returns the best proven state of this form, unless the sources refute all of them. */
  public <T extends ProducerState> Optional<T> bestProven(Class<T> form) {
    return before(form).stream()
        .filter(state -> proofOf(state) != Proof.REFUTED)
        .min(Comparator.comparing(this::proofOf));
  }

  /** Returns the states of this form that the producer can be in before the call. */
  public <T extends ProducerState> List<T> before(Class<T> form) {
    return before.stream().filter(form::isInstance).map(form::cast).toList();
  }

  /** Returns whether the producer is in a state of one of these forms on every path. */
  @SafeVarargs
  public final boolean isAlways(Class<? extends ProducerState>... forms) {
    for (ProducerState state : before) {
      boolean matches = false;
      for (Class<? extends ProducerState> form : forms) {
        matches |= form.isInstance(state);
      }
      if (!matches) {
        return false;
      }
    }
    return !before.isEmpty();
  }

  /** What is called. */
  public enum Kind {
    /** {@code initTransactions}. */
    INITIALISE("initTransactions"),
    /** {@code beginTransaction}. */
    BEGIN("beginTransaction"),
    /** {@code send}. */
    SEND("send"),
    /** {@code sendOffsetsToTransaction}. */
    SEND_OFFSETS("sendOffsetsToTransaction"),
    /** {@code commitTransaction}. */
    COMMIT("commitTransaction"),
    /** {@code abortTransaction}. */
    ABORT("abortTransaction");

    private final String method;

    Kind(String method) {
      this.method = method;
    }

    /** Returns the name of the method. */
    public String method() {
      return method;
    }
  }
}
