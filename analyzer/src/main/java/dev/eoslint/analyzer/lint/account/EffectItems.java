package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accounts for the calls in transactions, and for the transactions that have none, in one
 * environment.
 */
record EffectItems(KafkaApplication application, MainFindings findings) {

  Stream<CheckedItem> all() {
    List<EvidentTransaction> evident = application.protocol().evident().transactions();
    Map<Site, List<Effect>> byBegin = new TreeMap<>();
    application
        .transactions()
        .forEach(
            each ->
                byBegin
                    .computeIfAbsent(each.begin(), first -> new ArrayList<>())
                    .addAll(each.effects()));
    evident.stream()
        .filter(each -> each.reach() == EvidentTransaction.Reach.RUN || !each.effects().isEmpty())
        .forEach(
            each ->
                byBegin
                    .computeIfAbsent(each.site(), first -> new ArrayList<>())
                    .addAll(each.effects()));
    Set<Site> run =
        evident.stream()
            .filter(each -> each.reach() == EvidentTransaction.Reach.RUN)
            .map(EvidentTransaction::site)
            .collect(Collectors.toSet());
    List<CheckedItem> notRun =
        evident.stream()
            .filter(each -> !run.contains(each.site()))
            .map(EffectItems::ofUnreached)
            .toList();
    notRun.forEach(item -> byBegin.remove(item.site(), List.of()));
    return Stream.of(
            notRun.stream(),
            application.protocol().evident().switchedOff().stream().map(EffectItems::ofSwitchedOff),
            new PartialTransactions(application, findings).all(),
            byBegin.entrySet().stream().flatMap(each -> of(each.getKey(), each.getValue())),
            ofUnreadCalls(
                byBegin.values().stream().flatMap(List::stream).map(Effect::site).toList()))
        .flatMap(Function.identity());
  }

  Stream<CheckedItem> of(Site begin, List<Effect> effects) {
    List<Effect> writes =
        effects.stream().filter(each -> each.repetition() != Effect.Repetition.READS_ONLY).toList();
    return writes.isEmpty()
        ? Stream.of(
            Items.EFFECTS.passed(
                begin,
                PassGrounds.OfCall.NO_EFFECT,
                "No call that was followed in this transaction changes another system."))
        : writes.stream().flatMap(this::of);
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
      case RUN, UNREACHED ->
          Items.EFFECTS.notChecked(
              site,
              "This transaction was not reached, so its calls were not checked. A setting may switch it off.",
              "If production switches it on, name those settings under 'configuration' in .eoslint.yml.");
    };
  }

  private Stream<CheckedItem> of(Effect effect) {
    Site site = inOwnCode(effect);
    Optional<IdempotencyEvidence> guard =
        effect.evidence().stream()
            .filter(IdempotencyEvidence::accepted)
            .findFirst()
            .filter(
                any ->
                    effect.evidence().stream()
                        .noneMatch(
                            each -> each.kind() == IdempotencyEvidence.Kind.UNCONFIRMED_CHECK));
    boolean understood =
        effect.basis() == Effect.Basis.CODE || effect.basis() == Effect.Basis.SCHEMA_WITHOUT_KEY;
    Finding finding =
        findings
            .about(MainCheck.EFFECTS, site)
            .filter(
                each ->
                    each.site().equals(site)
                        || (guard.isEmpty()
                            && effect.repetition() != Effect.Repetition.SAME_END_STATE))
            .orElse(null);
    if (finding != null) {
      return MainFindings.itemOf(
          finding,
          Items.EFFECTS,
          info ->
              guard.isPresent() || effect.failsOnRetry()
                  ? Items.EFFECTS.passed(
                      site, PassGrounds.OfCall.DUPLICATE_CHECK, MainFindings.explanationOf(info))
                  : MainFindings.undecided(info, Items.EFFECTS));
    } else if (guard.isPresent()) {
      String reason = "'%s' is guarded: %s.".formatted(effect.call(), guard.get().description());
      return Stream.of(
          guard.get().kind() == IdempotencyEvidence.Kind.DECLARED
              ? Items.EFFECTS.accepted(site, reason)
              : Items.EFFECTS.passed(
                  site,
                  guard.get().kind() == IdempotencyEvidence.Kind.KEY
                      ? PassGrounds.OfCall.KEY_FROM_RECORD
                      : PassGrounds.OfCall.DUPLICATE_CHECK,
                  reason));
    } else if (effect.repetition() == Effect.Repetition.SAME_END_STATE
        || (understood && !effect.isUnguarded())) {
      return Stream.of(
          Items.EFFECTS.passed(
              site,
              PassGrounds.OfCall.SAME_STATE,
              "A repeat of '%s' adds nothing.".formatted(effect.call())));
    }
    return Stream.of(
        Items.EFFECTS.notChecked(
            site,
            "It is not known what a repeat of '%s' does.".formatted(effect.call()),
            "Describe the call under 'effects' in .eoslint.yml."));
  }

  private static Site inOwnCode(Effect effect) {
    return Stream.concat(effect.path().stream().map(CallStep::site), Stream.of(effect.site()))
        .filter(site -> site.library().isEmpty())
        .reduce((outer, inner) -> inner)
        .orElse(effect.site());
  }

  /** The links of a chain start at one place, and count as one call. */
  private Stream<CheckedItem> ofUnreadCalls(List<Site> judged) {
    Set<Site> starts =
        judged.stream().map(EffectItems::startOf).collect(Collectors.toCollection(HashSet::new));
    List<CheckedItem> items = new ArrayList<>();
    for (UnreadCall call :
        application.protocol().evident().unreadCalls().stream()
            .sorted(Comparator.comparing(UnreadCall::inProcess))
            .toList()) {
      if (starts.add(startOf(call.site()))) {
        items.add(
            call.inProcess()
                ? Items.EFFECTS.notApplicable(
                    call.site(),
                    call.reason() + " By its receiver and its use, it stays in the process.")
                : Items.EFFECTS.notChecked(call.site(), call.reason(), call.remedy()));
      }
    }
    return items.stream();
  }

  private static Site startOf(Site call) {
    return new Site(
        call.file(), call.startLine(), call.startColumn(), call.startLine(), call.startColumn());
  }
}
