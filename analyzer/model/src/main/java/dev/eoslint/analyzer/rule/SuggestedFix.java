package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The fix that is printed for a finding, or for the review of a listener.
 *
 * @param text full sentences that stand on their own, since some formats omit the code
 * @param snippet the fix as code; empty if the text says it all
 * @param cause what it shares with the findings that the same change settles
 */
public record SuggestedFix(
    String text, Optional<FixDetails.Snippet> snippet, Optional<FixDetails.Cause> cause) {

  /** Returns a fix in words that is right in any surroundings. */
  public static SuggestedFix of(String text) {
    return new SuggestedFix(text, Optional.empty(), Optional.empty());
  }

  /**
   * Returns the first of the candidates of which no precondition fails, and states those that are
   * unknown in its text.
   *
   * @param goal what to achieve, in words; it is the fix if no candidate is left
   */
  public static SuggestedFix choose(List<CandidateFix> candidates, String goal) {
    return candidates.stream()
        .filter(candidate -> candidate.answered(Answer.FAILS).isEmpty())
        .findFirst()
        .map(candidate ->
            new SuggestedFix(
                textOf(candidate),
                candidate
                    .java()
                    .map(code -> FixDetails.Snippet.java(code).calling(candidate.inbox())),
                Optional.empty()))
        .orElseGet(() -> of(goal));
  }

  /**
   * Returns the text of a candidate, whose last sentence goes on with what is not known to hold.
   */
  private static String textOf(CandidateFix candidate) {
    List<Precondition> unknown = candidate.answered(Answer.UNKNOWN);
    if (unknown.isEmpty()) {
      return candidate.text();
    }
    return candidate.text().replaceFirst("\\.$", "")
        + unknown.stream()
            .map(Precondition::clause)
            .collect(Collectors.joining(", and that ", "; this assumes that ", "."));
  }

  /** Returns this fix with a snippet other than Java, such as an entry of the settings. */
  public SuggestedFix showing(Optional<FixDetails.Snippet> entry) {
    return new SuggestedFix(text, entry, cause);
  }

  /** Returns this fix with the cause that it shares with other findings. */
  public SuggestedFix under(Optional<FixDetails.Cause> shared) {
    return new SuggestedFix(text, snippet, shared);
  }

  SuggestedFix mapTexts(UnaryOperator<String> change) {
    return new SuggestedFix(
        change.apply(text),
        snippet.map(code -> code.mapLines(change)),
        cause.map(shared -> shared.mapText(change)));
  }

  public Problem addTo(Problem problem) {
    Problem fixed = problem.withFix(text);
    Problem shown = snippet.map(fixed::withSnippet).orElse(fixed);
    return cause.map(shown::printedUnder).orElse(shown);
  }
}
