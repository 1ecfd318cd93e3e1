package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects the effects of each transaction, from all parts of the model that have any. */
final class TransactionEffects {
  private TransactionEffects() {}

  /** Returns all that each transaction changes, whether or not a rule judges it. */
  static Map<Site, List<Effect>> byBegin(KafkaApplication application) {
    Map<Site, List<Effect>> byBegin = new TreeMap<>();
    Function<Site, List<Effect>> at =
        begin -> byBegin.computeIfAbsent(begin, first -> new ArrayList<>());
    application.transactions().forEach(each -> at.apply(each.begin()).addAll(each.effects()));
    application.evidentTransactions().stream()
        .filter(each -> each.reach() == EvidentTransaction.Reach.RUN || !each.effects().isEmpty())
        .forEach(each -> at.apply(each.site()).addAll(each.effects()));
    application.transactionWork().senderEffects().stream()
        .filter(each -> !each.inDatabaseTransaction())
        .forEach(each -> at.apply(each.transaction()).add(each.effect()));
    Set<Site> placed =
        byBegin.values().stream()
            .flatMap(List::stream)
            .map(Effect::site)
            .collect(Collectors.toSet());
    for (Flow flow : application.flows()) {
      repeatingAllOf(flow, application)
          .ifPresent(begin ->
              flow.effects().stream()
                  .map(Flow.SideEffect::effect)
                  .filter(effect -> !placed.contains(effect.site()))
                  .forEach(effect -> at.apply(begin).add(effect)));
    }
    byBegin.values().forEach(effects -> effects.removeIf(TransactionEffects::isProvenRead));
    return byBegin;
  }

  /**
   * Returns the begin of a transaction whose abort also repeats the effects of a flow that it is
   * not seen to hold: the tasks that a listener starts, and all of a loop that leaves it open.
   */
  private static Optional<Site> repeatingAllOf(Flow flow, KafkaApplication application) {
    return switch (flow.origin().kind()) {
      case LISTENER -> Optional.of(flow.entry()).filter(_ -> flow.commitsInTransaction());
      case LOOP ->
          application.evidentTransactions().stream()
              .filter(EvidentTransaction::leftOpen)
              .map(EvidentTransaction::site)
              .filter(begin -> flow.reached().stream().anyMatch(code -> code.contains(begin)))
              .findFirst();
      case TOPOLOGY, PRODUCER, JOB, CONNECTOR -> Optional.empty();
    };
  }

  static boolean isProvenRead(Effect effect) {
    return effect.repetition() == Effect.Repetition.READS_ONLY
        && effect.basis() == Effect.Basis.CODE;
  }
}
