package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Optional;

/** Words that fit any framework, for the parts that a hazard's own explanation leaves out. */
public record HazardText(String message, String why, String fix) {

  /** Returns {@code problem} as an info that states {@code doubt}, if there is one. */
  public static Problem inDoubt(Problem problem, Optional<String> doubt) {
    return doubt
        .map(text -> problem.withSeverity(Severity.INFO).withWhy(problem.why() + " " + text))
        .orElse(problem);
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

  private Problem at(Site site, Explanation own, Value topic) {
    String text = own.message().orElse(message);
    return Problem.at(site, text.replace(Explanation.SEND, SendProblems.sendTo(topic)))
        .withWhy(own.why().orElse(why))
        .withFix(own.fix().orElse(fix));
  }
}
