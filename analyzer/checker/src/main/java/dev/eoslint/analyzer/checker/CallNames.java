package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.program.Step;
import java.util.HashSet;
import java.util.Set;

/**
 * Words the calls that one counterexample mentions, such as {@code the send to 'orders'}. Only the
 * first mention of a call to another system says what kind of call it is; later ones give just its
 * name.
 */
final class CallNames {
  private final Set<Step> mentioned = new HashSet<>();

  String of(Step step) {
    boolean first = mentioned.add(step);
    // What a framework or a function does has a description in place of a name.
    boolean named = !step.name().isEmpty() && !step.name().contains(" ");
    String name = "'" + step.name() + "'";
    if (step.action() instanceof Step.Send send) {
      String topic = send.topic().isEmpty() ? "" : " to '" + send.topic() + "'";
      return (named && step.name().contains(".") ? name : "the send") + topic;
    } else if (step.action() instanceof Step.Access access) {
      if (!named) {
        return access.noun();
      }
      return first ? access.noun() + " " + name : name;
    } else if (step.action() == Step.Marker.OBSERVE) {
      return "the processing";
    } else if (named) {
      return name;
    }
    return step.name().isEmpty() ? "the call" : step.name();
  }
}
