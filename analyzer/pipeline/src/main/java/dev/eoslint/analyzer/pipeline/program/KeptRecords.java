package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.pipeline.call.Work;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tells whether what an error handler does with a failed record preserves it, so that it does not
 * count as lost. Storing it or sending it, as to a dead-letter topic, does. An alert, a delete, a
 * reconnect and other work do not.
 */
public final class KeptRecords {

  private KeptRecords() {}

  /** Returns the test for the steps of a program. It reads no symbols, so any thread can run it. */
  static Predicate<Step> among(Map<Step, Event> events) {
    Map<Step, Boolean> known = new HashMap<>();
    events.forEach((step, event) -> known.put(step, keeps(step, Optional.of(event))));
    return step -> known.computeIfAbsent(step, other -> keeps(other, Optional.empty()));
  }

  /** Returns whether {@code step}, which {@code event} shows, keeps the record. */
  private static boolean keeps(Step step, Optional<Event> event) {
    if (step.action() instanceof Step.Unseen unseen) {
      return unseen.command() && stores(step.name()) && !Work.removes(step.name());
    }
    return event.flatMap(Accesses::effectOf).map(KeptRecords::stores).orElse(true);
  }

  public static boolean stores(Effect effect) {
    return effect.kind() != EffectKind.MAIL
        && effect.kind() != EffectKind.NOTIFICATION
        && SideWork.of(effect.kind(), effect.call(), callers(effect))
            .filter(KeptRecords::isFleeting)
            .isEmpty();
  }

  /** Returns whether an unknown call that gets the record keeps it, as far as its name tells. */
  public static boolean stores(String call) {
    return !Guess.ALERTING_CALL.matches(call)
        && SideWork.named(call).filter(KeptRecords::isFleeting).isEmpty();
  }

  private static List<String> callers(Effect effect) {
    return effect.path().stream()
        .skip(Math.max(0, effect.path().size() - 1))
        .map(CallStep::description)
        .toList();
  }

  /** A row in an error log or a history table does keep the record. */
  private static boolean isFleeting(SideWork work) {
    return work == SideWork.ALERT || work == SideWork.CACHE || work == SideWork.LIVE_VIEW;
  }
}
