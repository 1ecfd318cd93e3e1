package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Precondition.Need;
import java.util.List;
import java.util.Optional;

/**
 * One way to settle a finding, and what it needs in order to work.
 *
 * @param text full sentences that stand on their own, since some formats omit the code
 * @param java code to paste, with a name in angle brackets where only the user knows the value
 * @param needs all its preconditions; empty only if it works in any surroundings
 * @param inbox the class that the code calls, if it is an inbox
 */
public record CandidateFix(
    String text, Optional<String> java, List<Need> needs, Optional<InboxClass> inbox) {
  /** Copies the list. */
  public CandidateFix {
    needs = List.copyOf(needs);
  }

  public static CandidateFix inWords(String text, List<Need> needs) {
    return new CandidateFix(text, Optional.empty(), needs, Optional.empty());
  }

  public static CandidateFix inJava(String text, String java, List<Need> needs) {
    return new CandidateFix(text, Optional.of(java), needs, Optional.empty());
  }

  /** Returns this fix for code that calls an inbox. */
  public CandidateFix calling(InboxClass type) {
    return new CandidateFix(text, java, needs, Optional.of(type));
  }

  /** Returns the preconditions that have this answer. */
  public List<Precondition> answered(Answer answer) {
    return needs.stream().filter(need -> need.answer() == answer).map(Need::precondition).toList();
  }
}
