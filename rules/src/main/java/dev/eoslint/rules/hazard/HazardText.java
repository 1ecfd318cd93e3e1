package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.Optional;

/** Words that fit any framework, for the parts that a hazard's own explanation leaves out. */
public record HazardText(String message, String why, String fix) {

  /** Returns a problem that a framework's settings prove, unless there is a {@code doubt}. */
  public static Problem provenUnless(Optional<String> doubt, Problem problem) {
    return doubt
        .map(text -> problem.withProof(Proof.UNSEEN_CODE).withWhy(problem.why() + " " + text))
        .orElseGet(() -> problem.withProof(Proof.COMPLETE));
  }

  /** Returns the problem at {@code hazard}. */
  public Problem at(DeliveryHazard hazard) {
    return at(hazard, Value.unknown());
  }

  /** Returns the problem at {@code hazard}, which is a send to {@code topic}. */
  public Problem at(DeliveryHazard hazard, Value topic) {
    return at(hazard.site(), hazard.explanation(), topic);
  }

  /** Returns the problem at {@code site}, in the words of {@code own} as far as it has any. */
  public Problem at(Site site, Explanation own) {
    return at(site, own, Value.unknown());
  }

  /** Returns the same for a send to {@code topic}. */
  Problem at(Site site, Explanation own, Value topic) {
    String text = own.message().orElse(message);
    return SuggestedFix.choose(own.candidates(), own.fix().orElse(fix))
        .addTo(
            Problem.at(site, text.replace(Explanation.SEND, SendProblems.sendTo(topic)))
                .withWhy(own.why().orElse(why)));
  }
}
