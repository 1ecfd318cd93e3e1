package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Event.Risk;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.Optional;

/**
 * A call from the application into a library jar that eoslint has read, and that uses no Kafka
 * client there. It limits the gaps in a verdict: what cannot be followed inside the jar leaves no
 * more doubt than this one call would if the jar were not read.
 *
 * @param answers whether the application uses its result
 */
record SdkCall(CallStep step, boolean answers) {

  /** Returns the application's last call on the way to an event in a jar. */
  static Optional<SdkCall> around(Event event, FlowCode code) {
    if (event.site().library().isEmpty()) {
      return Optional.empty();
    }
    return event.frame().path().stream()
        .filter(call -> call.site().library().isEmpty())
        .reduce((outer, inner) -> inner)
        .filter(
            call -> !code.has(other -> usesClient(other) && other.frame().path().contains(call)))
        .map(call -> new SdkCall(call, !code.trace().meanings().isDropped(call.site())));
  }

  private static boolean usesClient(Event event) {
    return event.isSend()
        || event.is(Operation.Basic.ACKNOWLEDGE)
        || event.what() instanceof Event.ClientCall
        || (event.what() instanceof Event.Unseen call && call.risk() == Risk.HOLDS_CLIENT);
  }

  Grounds asIfUnread() {
    String call = "'" + step.description() + "'";
    return Grounds.open(
            Grounds.GapKind.UNSEEN_CODE,
            Doubt.DUPLICATE,
            step.site(),
            call + " is only followed in part into its library, and may have a side effect.",
            "Declare what it does under 'effects' in .eoslint.yml.")
        .and(
            Grounds.assumed(step.site(), call + " has done its work when it delivers its result."));
  }
}
