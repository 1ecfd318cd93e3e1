package dev.eoslint.analyzer.model;

/** Words the doubt about a key that its receiver does not name, for verdicts and main checks. */
public final class UnconfirmedKey {

  public static final String STEP =
      "Have the endpoint read the header and skip a known key. If other code does that, list the header under 'keys' in the 'effects' of .eoslint.yml.";

  private UnconfirmedKey() {}

  /** Returns whether nothing but such a key guards an effect. */
  public static boolean isOnlyGuardOf(Effect effect) {
    return effect.basis() == Effect.Basis.UNCONFIRMED_KEY
        && effect.evidence().stream()
            .filter(IdempotencyEvidence::accepted)
            .allMatch(guard -> guard.kind() == IdempotencyEvidence.Kind.KEY);
  }

  /** Returns a sentence on the endpoint, and on what may handle the key in its place. */
  public static String reason(Effect effect) {
    return "The key of '%s' may do nothing: %s.".formatted(effect.call(), effect.reason());
  }
}
