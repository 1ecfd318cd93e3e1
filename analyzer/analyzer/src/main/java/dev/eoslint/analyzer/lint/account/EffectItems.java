package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EntityChange;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.SenderEffect;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.rule.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accounts for the calls in transactions, and for the transactions that have none, in one
 * environment.
 */
final class EffectItems {
  private final KafkaApplication application;
  private final MainFindings findings;
  private final CallItems calls;
  private final UnreadItems unread;

  EffectItems(KafkaApplication application, MainFindings findings) {
    this.application = application;
    this.findings = findings;
    this.calls = new CallItems(findings, new Objections(application));
    this.unread = new UnreadItems(application.transactionWork().unreadCalls());
  }

  Stream<CheckedItem> all() {
    Map<Site, List<Effect>> byBegin = TransactionEffects.byBegin(application);
    Set<Site> run =
        application.evidentTransactions().stream()
            .filter(each -> each.reach() == EvidentTransaction.Reach.RUN)
            .map(EvidentTransaction::site)
            .collect(Collectors.toSet());
    List<CheckedItem> notRun =
        application.evidentTransactions().stream()
            .filter(each -> !run.contains(each.site()) && !each.forwards())
            .map(EffectItems::ofUnreached)
            .toList();
    notRun.forEach(item -> byBegin.remove(item.site(), List.of()));
    List<SenderEffect> rolledBack =
        application.transactionWork().senderEffects().stream()
            .filter(each ->
                each.inDatabaseTransaction()
                    && each.effect().repetition() != Effect.Repetition.READS_ONLY)
            .toList();
    rolledBack.forEach(each -> byBegin.remove(each.transaction(), List.of()));
    PartialTransactions partial = new PartialTransactions(application, findings);
    partial.pieces().forEach(site -> byBegin.remove(site, List.of()));
    List<CheckedItem> divergent = gapsOf(Grounds.GapKind.DIVERGENT_RETRY).toList();
    return Stream.of(
            notRun.stream(),
            application.transactionWork().switchedOffCalls().stream()
                .map(EffectItems::ofSwitchedOff),
            partial.all(),
            rolledBack.stream()
                .map(SenderEffect::effect)
                .map(write -> CallItems.ofRolledBack(CallItems.inOwnCode(write), write.call())),
            divergent.stream(),
            gapsOf(Grounds.GapKind.UNPROVEN_INBOX),
            byBegin.entrySet().stream()
                .flatMap(each -> of(each.getKey(), each.getValue()))
                .filter(item ->
                    item.outcome() == CheckedItem.Outcome.FAILED
                        || divergent.stream().noneMatch(open -> open.site().equals(item.site()))),
            unread.beside(
                Stream.of(
                        byBegin.values().stream().flatMap(List::stream),
                        rolledBack.stream().map(SenderEffect::effect),
                        StreamsItems.effectsOf(application))
                    .flatMap(Function.identity())
                    .map(Effect::site)))
        .flatMap(Function.identity());
  }

  /**
   * Returns the items of a transaction's effects. Without any, it passes if all its code was
   * followed, and otherwise the code that was not has items of its own.
   */
  Stream<CheckedItem> of(Site begin, List<Effect> effects) {
    Optional<EntityChange> change =
        application.transactionWork().entityChanges().stream()
            .filter(each -> each.transactions().contains(begin))
            .min(Comparator.comparing(EntityChange::repeatable));
    if (!effects.isEmpty()) {
      List<CheckedItem> items = effects.stream().flatMap(this::itemsOf).toList();
      // A guard of the other effects, or the doubt about a save, covers dirty checking too.
      boolean covered =
          items.isEmpty()
              || items.stream()
                  .anyMatch(
                      item -> !item.grounds().equals(Optional.of(PassGrounds.OfCall.SAME_STATE)));
      return Stream.of(
              items.stream(),
              effects.stream().flatMap(this::ofJudgedElsewhere),
              change
                  .filter(each -> !covered && !each.repeatable())
                  .map(CallItems::ofChange)
                  .stream())
          .flatMap(Function.identity());
    } else if (change.isPresent()) {
      return Stream.of(findings.unlessWorkIsSkipped(CallItems.ofChange(change.get()), List.of()));
    }
    return unread.areIn(begin)
            || StreamsItems.topologiesUnder(begin, application).anyMatch(unread::areIn)
        ? Stream.empty()
        : Stream.of(
            Items.EFFECTS.passed(
                begin,
                PassGrounds.OfCall.NO_EFFECT,
                "This transaction changes no other system than Kafka."));
  }

  private Stream<CheckedItem> itemsOf(Effect effect) {
    return calls.of(effect).map(item -> findings.unlessWorkIsSkipped(item, checksOf(effect)));
  }

  /**
   * Returns an item that points from an effect to the finding that has its outcome, if that is at
   * another place. Without it, the effect would look overlooked.
   */
  private Stream<CheckedItem> ofJudgedElsewhere(Effect effect) {
    Site own = CallItems.inOwnCode(effect);
    return itemsOf(effect)
        .map(CheckedItem::site)
        .findFirst()
        .or(() -> findings.about(MainCheck.EFFECTS, own).map(Finding::site))
        .filter(place -> !place.equals(own))
        .map(place ->
            Items.EFFECTS.notApplicable(
                own, "'%s' shares the outcome at %s.".formatted(effect.call(), place.briefly())))
        .stream();
  }

  private static List<Site> checksOf(Effect effect) {
    return effect.evidence().stream()
        .filter(each -> each.accepted() && each.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK)
        .map(IdempotencyEvidence::site)
        .toList();
  }

  /** Returns an item for each gap of this kind that the pipelines have. */
  private Stream<CheckedItem> gapsOf(Grounds.GapKind kind) {
    return application.flows().stream()
        .flatMap(flow -> flow.grounds().gaps().stream())
        .filter(gap -> gap.kind() == kind)
        .map(gap -> Items.EFFECTS.notChecked(gap.site(), gap.reason(), gap.remedy()));
  }

  private static CheckedItem ofSwitchedOff(SwitchedOffCall call) {
    if (call.mayBeSelected()) {
      return Items.EFFECTS.notChecked(
          call.site(),
          "'%s' was not checked, since no setting in view selects its bean.".formatted(call.name()),
          "If production selects it, name those settings under 'configuration' in .eoslint.yml.");
    }
    return Items.EFFECTS.setAside(
        call.site(), "'%s' does not run, since nothing selects its bean.".formatted(call.name()));
  }

  private static CheckedItem ofUnreached(EvidentTransaction transaction) {
    Site site = transaction.site();
    return switch (transaction.reach()) {
      case SWITCHED_OFF ->
          Items.EFFECTS.setAside(
              site, "This transaction does not run, since its bean or its flag is off.");
      case UNCALLED ->
          Items.EFFECTS.setAside(
              site, "This transaction does not run, since nothing calls its private method.");
      case ONLY_SENDS ->
          Items.EFFECTS.notApplicable(site, "This transaction holds nothing but sends.");
      case RUN, UNREACHED ->
          Items.EFFECTS.notChecked(
              site,
              "This transaction was not reached, so its calls were not checked. A setting may switch it off.",
              "If production switches it on, name those settings under 'configuration' in .eoslint.yml.");
    };
  }
}
