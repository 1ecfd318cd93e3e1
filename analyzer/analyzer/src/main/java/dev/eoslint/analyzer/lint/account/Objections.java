package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the verdicts of one environment hold against its effects. A call with any cannot pass. */
final class Objections {
  private final Map<Site, Objection> byCall = new HashMap<>();
  private final Set<Site> redelivered = new HashSet<>();
  private final Set<Site> ofSenders = new HashSet<>();
  private final Set<Site> unreached = new HashSet<>();
  private final Set<Site> untried = new HashSet<>();
  private final Set<Site> doubtedBeyondKey = new HashSet<>();
  private final Set<Site> guardsElsewhere = new HashSet<>();

  /**
   * One doubt about a call, or a run that repeats it.
   *
   * @param remedy empty if the verdict has none
   * @param onlyLoss whether it leaves open if the call can be lost, and not what a repeat does
   */
  record Objection(String reason, Optional<String> remedy, boolean onlyLoss) {}

  Objections(KafkaApplication application) {
    application
        .transactionWork()
        .senderEffects()
        .forEach(each -> ofSenders.add(each.effect().site()));
    application.flows().stream().filter(flow -> flow.review().isSearched()).forEach(this::add);
  }

  private void add(Flow flow) {
    for (Flow.SideEffect effect : flow.effects()) {
      add(effect.grounds());
      effect.effect().guardsElsewhere().forEach(guard -> guardsElsewhere.add(guard.site()));
      (flow.origin().kind() == Flow.Kind.PRODUCER ? ofSenders : redelivered)
          .add(effect.effect().site());
    }
    add(flow.grounds());
    add(flow.unseenWork());
    // The search tries a check with the mark that it reaches, also for other writes of that store.
    List<Effect> writes =
        flow.effects().stream()
            .map(Flow.SideEffect::effect)
            .filter(effect -> effect.repetition() != Effect.Repetition.READS_ONLY)
            .toList();
    Set<FailureDomain> reached =
        writes.stream()
            .filter(write -> !unreached.contains(write.site()))
            .map(write -> write.kind().domain())
            .collect(Collectors.toSet());
    writes.stream()
        .filter(write -> !reached.contains(write.kind().domain()))
        .forEach(write -> untried.add(write.site()));
  }

  private void add(Grounds grounds) {
    grounds.gaps().stream()
        .filter(gap -> gap.kind() == Grounds.GapKind.UNREACHED_CALL)
        .forEach(gap -> unreached.add(gap.site()));
    for (Grounds.Gap gap : grounds.gaps()) {
      boolean onlyLoss =
          gap.doubt() == Grounds.Doubt.LOSS || gap.kind() == Grounds.GapKind.UNREACHED_CALL;
      add(gap.site(), new Objection(gap.reason(), Optional.of(gap.remedy()), onlyLoss));
      if (!onlyLoss && gap.kind() != Grounds.GapKind.UNTRACED_KEY) {
        doubtedBeyondKey.add(gap.site());
      }
    }
    for (Grounds.Weakness weakness : grounds.weaknesses()) {
      if (weakness.harm() == Grounds.Harm.DUPLICATE || weakness.harm() == Grounds.Harm.REPETITION) {
        add(weakness.site(), new Objection(weakness.text(), Optional.empty(), false));
        doubtedBeyondKey.add(weakness.site());
      }
    }
  }

  private void add(Site call, Objection objection) {
    byCall.merge(
        call, objection, (first, later) -> first.onlyLoss() && !later.onlyLoss() ? later : first);
  }

  Optional<Objection> to(Effect effect) {
    return Optional.ofNullable(byCall.get(effect.site()));
  }

  /** Returns whether it is open what a repeat of the call does, so that it cannot guard others. */
  boolean doubtRepeatOf(Site call) {
    return Optional.ofNullable(byCall.get(call)).filter(each -> !each.onlyLoss()).isPresent();
  }

  /**
   * Returns whether only code that consumes no records runs an effect, so that no search applies.
   */
  boolean isOnlyOfSenders(Effect effect) {
    return ofSenders.contains(effect.site()) && !redelivered.contains(effect.site());
  }

  /**
   * Returns whether a write is the only guard of one in another store, which a crash between them
   * loses.
   */
  boolean claimsForAnotherSystem(Effect effect) {
    return guardsElsewhere.contains(effect.site());
  }

  /** Returns whether the search has tried crashes and redeliveries around an effect. */
  boolean haveTried(Effect effect) {
    return redelivered.contains(effect.site()) && !untried.contains(effect.site());
  }

  /**
   * Returns whether a call has an idempotency key, and only the origin of its value is in doubt.
   */
  boolean doubtOnlyKeyOf(Effect effect) {
    return effect.evidence().stream().anyMatch(guard -> guard.accepted() && guard.untracedKey())
        && effect.basis() != Effect.Basis.UNCONFIRMED_KEY
        && !doubtedBeyondKey.contains(effect.site());
  }
}
