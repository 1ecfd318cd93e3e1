package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Cure;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The fix that a finding gets: its text, which stands on its own, and any code and shared cause.
 */
public final class Advice {
  private final String text;
  private final Optional<Remedy.Snippet> snippet;
  private final Optional<Remedy.Cause> cause;

  private Advice(String text, Optional<Remedy.Snippet> snippet, Optional<Remedy.Cause> cause) {
    this.text = text;
    this.snippet = snippet;
    this.cause = cause;
  }

  /** Returns advice in words that is right in any surroundings. */
  public static Advice of(String text) {
    return new Advice(text, Optional.empty(), Optional.empty());
  }

  /**
   * Returns the first of the cures of which no precondition fails, and states those that are
   * unknown in its text.
   *
   * @param goal what to achieve, in words; it is the advice if no cure is left
   */
  public static Advice choose(List<Cure> cures, String goal) {
    return cures.stream()
        .filter(cure -> cure.answered(Answer.FAILS).isEmpty())
        .findFirst()
        .map(
            cure ->
                new Advice(
                    textOf(cure),
                    cure.java().map(code -> Remedy.Snippet.java(code).calling(cure.inbox())),
                    Optional.empty()))
        .orElseGet(() -> of(goal));
  }

  /** Returns the text of a cure, whose last sentence goes on with what is not known to hold. */
  private static String textOf(Cure cure) {
    List<Precondition> unknown = cure.answered(Answer.UNKNOWN);
    if (unknown.isEmpty()) {
      return cure.text();
    }
    return cure.text().replaceFirst("\\.$", "")
        + unknown.stream()
            .map(Precondition::clause)
            .collect(Collectors.joining(", and that ", "; this assumes that ", "."));
  }

  public String text() {
    return text;
  }

  /** Returns its text and code as one way to settle a listener. */
  public OpenPlace.WayOut asWayOut() {
    return new OpenPlace.WayOut(text, snippet);
  }

  /** Returns this advice with a snippet other than Java, such as an entry of the settings. */
  public Advice showing(Optional<Remedy.Snippet> entry) {
    return new Advice(text, entry, cause);
  }

  /** Returns this advice with the cause that it shares with other findings. */
  public Advice under(Optional<Remedy.Cause> shared) {
    return new Advice(text, snippet, shared);
  }

  public Problem addTo(Problem problem) {
    Problem fixed = problem.withFix(text);
    Problem shown = snippet.map(fixed::withSnippet).orElse(fixed);
    return cause.map(shown::printedUnder).orElse(shown);
  }
}
