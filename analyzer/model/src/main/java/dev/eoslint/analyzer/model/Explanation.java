package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * A framework's own words for a {@link DeliveryHazard}. For each part that is absent, the rule has
 * words that fit any framework.
 *
 * @param message one sentence on what is wrong, in which {@link #SEND} may stand for the subject
 * @param why the consequence or the cause
 * @param fix the key or call that removes the hazard
 * @param candidates what to suggest instead of {@code fix}, in order, as far as their preconditions
 *     allow
 */
public record Explanation(
    Optional<String> message,
    Optional<String> why,
    Optional<String> fix,
    List<CandidateFix> candidates) {

  /** Leaves all words to the rule. */
  public static final Explanation NONE =
      new Explanation(Optional.empty(), Optional.empty(), Optional.empty());

  /** In a message about a send, stands for a subject such as {@code Send to 'orders'}. */
  public static final String SEND = "{send}";

  /** Copies the candidates. */
  public Explanation {
    candidates = List.copyOf(candidates);
  }

  /** Creates an explanation without candidates. */
  public Explanation(Optional<String> message, Optional<String> why, Optional<String> fix) {
    this(message, why, fix, List.of());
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
    return new Explanation(Optional.of(text), why, fix, candidates);
  }

  public Explanation withFix(String text) {
    return new Explanation(message, why, Optional.of(text));
  }

  /**
   * Returns this explanation with candidates, so that its fix is only given if none of them can
   * work.
   */
  public Explanation offering(List<CandidateFix> offered) {
    return new Explanation(message, why, fix, offered);
  }

  /** Ends the reason, if this explanation gives one, with a sentence on what it rests on. */
  public Explanation assuming(String sentence) {
    return new Explanation(message, why.map(text -> text + " " + sentence), fix, candidates);
  }

  public Explanation withWhy(String text) {
    return new Explanation(message, Optional.of(text), fix, candidates);
  }
}
