package dev.eoslint.analyzer.model;

/**
 * How far a protocol state is proven at one place.
 *
 * @param proof how far it is proven that a run gets there in this state
 * @param ofAllPaths the proof if all states that are possible there are wrong, so that it does not
 *     matter which path a run takes
 * @param straight whether that run needs no failure and no particular outcome of a condition
 * @param ownState whether the same task of the same execution has set the state
 * @param guarded whether every path here has tested something that may mirror the state
 */
public record Sighting(
    Proof proof, Proof ofAllPaths, boolean straight, boolean ownState, boolean guarded) {
  /** Of a state that nothing in this execution has set. */
  public static final Sighting NONE =
      new Sighting(Proof.UNKNOWN_START, Proof.UNKNOWN_START, false, false, false);

  /** Of a state that holds on every path. */
  public static final Sighting CERTAIN =
      new Sighting(Proof.COMPLETE, Proof.COMPLETE, true, true, false);

  /** Returns the better of two sightings of one state. */
  public Sighting or(Sighting other) {
    boolean better =
        proof == other.proof ? straight || !other.straight : proof.or(other.proof) == proof;
    return better ? this : other;
  }

  /** Returns this sighting where nothing can have changed the state before the execution. */
  public Sighting withKnownStart() {
    return new Sighting(withKnownStart(proof), withKnownStart(ofAllPaths), straight, true, guarded);
  }

  private static Proof withKnownStart(Proof proof) {
    return proof == Proof.UNKNOWN_START ? Proof.COMPLETE : proof;
  }

  /** Returns this sighting where other code may have changed the state. */
  public Sighting withUnknownStart() {
    return new Sighting(
        proof.and(Proof.UNKNOWN_START),
        ofAllPaths.and(Proof.UNKNOWN_START),
        straight,
        false,
        guarded);
  }

  /** Returns this sighting with a proof that is at most as strong as {@code limit}. */
  public Sighting limitedTo(Proof limit) {
    return new Sighting(proof.and(limit), ofAllPaths.and(limit), straight, ownState, guarded);
  }
}
