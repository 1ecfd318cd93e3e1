package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * A framework's own words for a {@link DeliveryHazard}. For each part that is absent, the rule has
 * words that fit any framework.
 *
 * @param message one sentence on what is wrong, in which {@link #SEND} may stand for the subject
 * @param why the consequence or the cause
 * @param fix the key or call that removes the hazard
 * @param code the fix as Java code
 */
public record Explanation(
    Optional<String> message,
    Optional<String> why,
    Optional<String> fix,
    @Internal Optional<String> code) {

  /** Leaves all words to the rule. */
  public static final Explanation NONE =
      new Explanation(Optional.empty(), Optional.empty(), Optional.empty());

  /** In a message about a send, stands for a subject such as {@code Send to 'orders'}. */
  public static final String SEND = "{send}";

  /** Creates an explanation without code. */
  public Explanation(Optional<String> message, Optional<String> why, Optional<String> fix) {
    this(message, why, fix, Optional.empty());
  }

  /** Returns an explanation that replaces all words of the rule. */
  public static Explanation of(String message, String why, String fix) {
    return new Explanation(Optional.of(message), Optional.of(why), Optional.of(fix));
  }

  /** Returns an explanation that replaces only the fix. */
  public static Explanation ofFix(String fix) {
    return new Explanation(Optional.empty(), Optional.empty(), Optional.of(fix));
  }

  public Explanation withMessage(String text) {
    return new Explanation(Optional.of(text), why, fix, code);
  }

  public Explanation withFix(String text) {
    return new Explanation(message, why, Optional.of(text));
  }

  /** Returns this explanation with its fix as Java code. */
  @Internal
  public Explanation withCode(String java) {
    return new Explanation(message, why, fix, Optional.of(java));
  }

  /** Ends the reason, if this explanation gives one, with a sentence on what it rests on. */
  public Explanation assuming(String sentence) {
    return new Explanation(message, why.map(text -> text + " " + sentence), fix, code);
  }

  public Explanation withWhy(String text) {
    return new Explanation(message, Optional.of(text), fix, code);
  }
}
