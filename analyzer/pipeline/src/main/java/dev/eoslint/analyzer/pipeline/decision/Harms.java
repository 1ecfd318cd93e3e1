package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Kind;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Stake;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.AutoCommit;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds each loss or duplicate that is to be reported to the model that rules read, exactly once. It
 * becomes a {@link ProvenHarm}, unless another rule has a more specific fact for its mistake.
 */
record Harms(FlowCode code, Search search, FactCollector facts) {

  /** The wording of these kinds says more than that of a framework would. */
  private static final Set<Kind> WITHOUT_CONTEXT =
      Set.of(Kind.SWALLOWED_IN_DRAIN, Kind.UNLOGGED_STORE, Kind.FAILED_ITEMS, Kind.SECONDARY_LOST);

  /** States a loss for all with the {@code same} cause, and returns where it is reported. */
  Site state(
      Loss loss,
      List<Loss> same,
      Stake stake,
      Optional<SuspectCandidate> suspect,
      Optional<EvidenceClass> evidence) {
    Violation violation = loss.violation();
    ProvenHarm harm = harmOf(loss, stake, suspect, evidence);
    DeliveryHazard stated = harm;
    if (loss.role() == Programs.Role.PIPELINE && takesContext(harm)) {
      Optional<Record> fault =
          code.loop().flatMap(loop -> new LoopFaults(code, loop, search).of(violation));
      if (fault.isPresent()) {
        facts.see(fault.get());
        return loss.site();
      }
      stated = inContext(harm, violation, suspect);
    }
    if (stated instanceof ProvenHarm proven) {
      new LostSends(code, search, facts).describe(violation, proven.kind());
      stated =
          proven.withChoices(
              LossChoices.of(loss, same, suspect.filter(it -> it.site().equals(harm.site()))));
    }
    facts.addHazard(stated);
    return stated.site();
  }

  /** A slight loss is worded with care, but a default handler is named whatever is at stake. */
  private boolean takesContext(ProvenHarm harm) {
    return (harm.stake() != Stake.SLIGHT && !WITHOUT_CONTEXT.contains(harm.kind()))
        || code.trace().handling().isDefaultAt(harm.site());
  }

  private DeliveryHazard inContext(
      ProvenHarm harm, Violation violation, Optional<SuspectCandidate> suspect) {
    if (code.onlyProduces()) {
      return new DualWrites(code, search).ofRelay(violation).orElse(harm);
    } else if (code.loop().isPresent()) {
      return inLoop(harm, code.loop().get());
    }
    return code.trace()
        .delivery()
        .map(
            delivery -> new ListenerContext(code, search, delivery).addTo(harm, violation, suspect))
        .orElse(harm);
  }

  private ProvenHarm inLoop(ProvenHarm harm, PollLoop loop) {
    Site poll = loop.poll().site();
    Site consumer = loop.consumer().map(ClientFact::creation).orElse(poll);
    List<ClientConfig> configs =
        loop.consumer()
            .filter(it -> !it.framework().managesClients())
            .map(ClientFact::configs)
            .orElse(List.of());
    boolean plain =
        !code.has(event -> event.calls("beginTransaction"))
            && !facts.loops().loop(loop.consumer(), poll).keepsPositions();
    boolean automatic = AutoCommit.of(code, loop).isOn();
    Optional<Site> commit =
        code.events(event -> event.calls("commitSync", "commitAsync")).map(Event::site).findFirst();
    boolean commits =
        switch (harm.kind()) {
          case EARLY_COMMIT -> commit.isPresent();
          case SWALLOWED -> automatic || commit.isPresent();
          default -> harm.kind() == Kind.HAND_OFF;
        };
    int depth = loop.poll().frame().iterations().size();
    boolean betweenRecords =
        code.has(it -> it.site().equals(harm.site()) && it.frame().iterations().size() > depth);
    return plain && commits
        ? harm.in(
            new HarmContext.Loop(poll, consumer, configs, commit, automatic, betweenRecords),
            Explanation.NONE)
        : harm;
  }

  private ProvenHarm harmOf(
      Loss loss,
      Stake stake,
      Optional<SuspectCandidate> suspect,
      Optional<EvidenceClass> evidence) {
    Optional<Site> unlogged =
        suspect.flatMap(SuspectCandidate::store).flatMap(facts.streams()::changelogSwitchOf);
    Kind kind =
        suspect.filter(SuspectCandidate::handlesDrain).isPresent()
            ? Kind.SWALLOWED_IN_DRAIN
            : kindOf(loss, stake);
    if (unlogged.isPresent() && kind == Kind.BUFFERED) {
      kind = Kind.UNLOGGED_STORE;
    } else if (kind == Kind.BUFFERED && Punctuators.isScheduledAt(loss.site(), code)) {
      kind = Kind.PUNCTUATOR;
    } else if (suspect.filter(SuspectCandidate::isOfResponse).isPresent()
        && kind != Kind.SECONDARY_LOST) {
      kind = Kind.FAILED_ITEMS;
    }
    Step step = loss.step();
    boolean atStep =
        kind == Kind.SEND_SKIPPED || kind == Kind.RETRY_THROWS || kind == Kind.OTHER_OUTCOME;
    return new ProvenHarm(
        atStep ? step.site() : loss.site(),
        kind,
        atStep ? loss.site() : unlogged.orElse(loss.violation().other()),
        step.site(),
        step.action() instanceof Step.Send send ? send.topic() : "",
        suspect
            .filter(it -> loss.cause() == Cause.BUFFERED)
            .map(SuspectCandidate::path)
            .orElse(step.path()),
        loss.violation().counterexample(),
        stake,
        loss.assumption(),
        Optional.empty(),
        loss.violation()
            .checkedCommit()
            .map(new CommittedMarks(code)::explain)
            .orElse(Explanation.NONE),
        evidence,
        List.of());
  }

  private Kind kindOf(Loss loss, Stake stake) {
    boolean ofSend = loss.violation().isOfSend();
    if (!loss.cause().loses() && !ofSend) {
      return Kind.GUARD_DEFEATED;
    } else if (isSecondary(loss, stake)) {
      return Kind.SECONDARY_LOST;
    } else if (loss.role() == Programs.Role.RECOVERER) {
      return Kind.NOT_RECOVERED;
    } else if (code.onlyProduces() && loss.cause().loses()) {
      Kind slight = loss.cause() == Cause.MARKED_EARLY ? Kind.MARKED_UNSENT : Kind.UNOBSERVED_SEND;
      return stake == Stake.SLIGHT ? slight : Kind.UNCONFIRMED_SEND;
    } else if (loss.cause() == Cause.EARLY_COMMIT && code.isTransactional() && ofSend) {
      return Kind.UNPROCESSED;
    }
    return loss.cause() == Cause.MARKED_EARLY && ofSend
        ? Kind.SEND_SKIPPED
        : kindOf(loss.cause()).orElseThrow();
  }

  /** One rule reports the loss of side work, and of unknown calls after a commit. */
  private boolean isSecondary(Loss loss, Stake stake) {
    Optional<Effect> effect = code.effectAt(loss.step().site());
    boolean unknown = effect.isEmpty() && loss.step().action() instanceof Step.Unseen;
    return stake == Stake.SIDE_WORK
        ? !loss.violation().isOfSend()
            && loss.cause() != Cause.BUFFERED
            && (loss.cause() == Cause.SWALLOWED
                || unknown
                || effect.filter(Harms::isMinor).isPresent())
        : stake == Stake.SLIGHT
            && unknown
            && Decision.AT_COMMIT.contains(loss.cause())
            && code.has(Event::isWork);
  }

  /** Returns the mistake that a cause is. A duplicate that only a redelivery causes is none. */
  static Optional<Kind> kindOf(Cause cause) {
    return Optional.ofNullable(
        switch (cause) {
          case EARLY_COMMIT -> Kind.EARLY_COMMIT;
          case COMMIT_IN_DATABASE_TRANSACTION -> Kind.COMMIT_IN_DATABASE_TRANSACTION;
          case COMMIT_AFTER_FAILURE -> Kind.COMMIT_AFTER_FAILURE;
          case UNPROCESSED -> Kind.UNPROCESSED;
          case REFUSED -> Kind.REFUSED;
          case UNCONFIRMED_SEND -> Kind.UNCONFIRMED_SEND;
          case HAND_OFF -> Kind.HAND_OFF;
          case OUT_OF_ORDER -> Kind.OUT_OF_ORDER;
          case BUFFERED -> Kind.BUFFERED;
          case SWALLOWED -> Kind.SWALLOWED;
          case SWALLOWED_IN_TRANSACTION, HANDLED_IN_TRANSACTION -> Kind.SWALLOWED_IN_TRANSACTION;
          case DROPPED, NOT_RECOVERED, RETRIES_EXHAUSTED -> Kind.NOT_RECOVERED;
          case IGNORED_STATUS -> Kind.IGNORED_STATUS;
          case NOT_REWOUND -> Kind.NOT_REWOUND;
          case MARKED_EARLY -> Kind.MARKED_EARLY;
          case RETRY_THROWS -> Kind.RETRY_THROWS;
          case OTHER_OUTCOME -> Kind.OTHER_OUTCOME;
          case SHARED_KEY -> Kind.SHARED_KEY;
          case INVERTED_CHECK -> Kind.INVERTED_CHECK;
          case RETRIED_IN_TRANSACTION -> Kind.RETRIED_IN_TRANSACTION;
          case RECOMMITTED -> Kind.RECOMMITTED;
          case OFFSET_LEFT_OUT -> Kind.OFFSET_LEFT_OUT;
          case REPLAYED -> Kind.REPLAYED;
          case REDELIVERED, MARKED_LATE, REASSIGNED -> null;
        });
  }

  /** A mail, a push message or an eviction beside other work is often best effort. */
  static boolean isMinor(Effect effect) {
    return effect.kind() == EffectKind.HTTP
        ? effect.call().endsWith(".delete")
        : effect.kind() == EffectKind.MAIL || effect.kind() == EffectKind.NOTIFICATION;
  }
}
