package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.RefutedChecks;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Adds a pipeline's side effects outside Kafka, such as database writes and HTTP calls, to the
 * evidence for its verdict. Each comes with what the model checker has found: whether it can be
 * lost or repeated, and which duplicate check guards it.
 */
public record Effects(FlowCode code, Search search, FlowFacts flows, StoreSetup stores) {

  public void addTo(FlowFact flow) {
    if (!code.onlyProduces() && flow.review().isSearched()) {
      flow.fixesIn(new FixSurvey(code, stores).find());
      flow.retriesIn(new RetrySurvey(code, search).find());
    }
    if (code.isTransactional()) {
      new LateMarks(code, search).addTo(flows);
    }
    for (Event event : code.events(this::counts).toList()) {
      effectOf(event).ifPresent(effect -> add(effect, firstVisitOf(event), flow));
      Accesses.effectOf(event)
          .filter(Accesses::seemsToRead)
          .ifPresent(query ->
              flow.assumes(
                  query.site(),
                  "'%s' only reads, as its name or URL suggests.".formatted(query.call())));
    }
    if (code.isTransactional() && !code.onlyProduces() && search.pipeline().isPresent()) {
      new UnconfirmedChecks(code, search).addTo(flows);
    }
  }

  /**
   * A lookup that stops a finished record on one route does not cover the others. A defeated guard
   * has a finding of its own.
   */
  private boolean isRepeatedOnAnotherBranch(Event effect) {
    return code.isTransactional()
        && search
            .violationsOf(effect)
            .anyMatch(each ->
                each.cause() == Violation.Cause.REDELIVERED
                    && each.doubt().isEmpty()
                    && !search.defeatsGuard(each));
  }

  /**
   * Returns the evidence that a simulated retry stops at a check. The simulation has only one row
   * for each query.
   */
  private IdempotencyEvidence stopsAt(Site check, Effect effect) {
    IdempotencyEvidence found =
        new IdempotencyEvidence(
            check,
            "what is stored with a finished record keeps it from running again",
            true,
            check.equals(effect.site()) && effect.failsOnRetry()
                ? IdempotencyEvidence.Kind.REJECTING_INSERT
                : IdempotencyEvidence.Kind.OTHER);
    return code.trace().meanings().hasRowsLeft(check)
        ? found
        : found.giving(PassGrounds.OfCall.DUPLICATE_CHECK);
  }

  private void add(Effect effect, Event event, FlowFact flow) {
    UnreadChecks unread = UnreadChecks.before(event, code);
    new RefutedChecks(search)
        .before(event).stream()
            .filter(check -> !unread.include(check.site()))
            .forEach(check -> flows.guards(effect.site(), effect.path(), check));
    if (effect.repetition() != Effect.Repetition.SAME_END_STATE
        && effect.evidence().stream().noneMatch(IdempotencyEvidence::accepted)) {
      search
          .guardOf(event)
          .filter(check ->
              effect.evidence().stream()
                  .noneMatch(
                      rejected -> rejected.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK))
          .filter(check -> !isRepeatedOnAnotherBranch(event))
          .ifPresent(check -> flows.guards(effect.site(), effect.path(), stopsAt(check, effect)));
    }

    afterOffsets(event)
        .filter(_ -> !alsoRunsAtOnce(event))
        .ifPresent(callback ->
            flows.guards(
                effect.site(),
                effect.path(),
                new IdempotencyEvidence(
                        callback, "it runs only after the Kafka transaction has committed", true)
                    .giving(PassGrounds.OfCall.AFTER_COMMIT)));

    unread.addTo(effect, flows);
    if (code.isTransactional() && !code.onlyProduces()) {
      new BlockedRetries(code, search).addTo(flows.withGuard(effect), event, flows);
    }
    Effect guarded = flows.withGuard(effect);
    Grounds found =
        unread
            .doubting(search.grounds().of(event), effect)
            .and(blocksRetry(guarded, event, flow))
            .and(needsRow(guarded))
            .and(lostId(guarded))
            .and(races(guarded, event))
            .and(readOnly(guarded, event))
            .and(rejectedCallback(guarded, event))
            .and(new GuardDoubts(code).of(guarded));
    flow.affects(guarded, found.and(new GuardAssumptions(code, guarded, event).given(found)));
    flow.note(afterCommit(guarded, event));
  }

  /** Returns whether the same call, as in a shared lambda, is also made outside a callback. */
  private boolean alsoRunsAtOnce(Event call) {
    return code.has(other ->
        other.what() instanceof Event.Judged
            && other.site().equals(call.site())
            && afterOffsets(other).isEmpty());
  }

  /** A {@code KafkaTransactionManager} takes no callbacks unless its synchronization is on. */
  private Grounds rejectedCallback(Effect effect, Event event) {
    boolean rejected =
        afterOffsets(event).isPresent()
            && !event
                .frame()
                .type()
                .project()
                .mentions("SYNCHRONIZATION_ON_ACTUAL_TRANSACTION", "SYNCHRONIZATION_ALWAYS");
    return rejected
        ? Grounds.open(
            Doubt.LOSS_AND_DUPLICATE,
            effect.site(),
            "'%s' is in a callback for Kafka's commit, and by default registering one throws."
                .formatted(effect.call()),
            "Call setTransactionSynchronization(SYNCHRONIZATION_ON_ACTUAL_TRANSACTION) on the KafkaTransactionManager.")
        : Grounds.NONE;
  }

  /** Without a database transaction, a callback for the commit waits for that of the offsets. */
  private Optional<Site> afterOffsets(Event event) {
    return code.trace()
        .afterCommit(event.frame())
        .filter(callback ->
            Transactions.around(event.frame()).isNone()
                && !event.starters().isEmpty()
                && event.starters().stream()
                    .map(Transactions::around)
                    .allMatch(Transactions::isKafkaAlone));
  }

  /**
   * Spring's callbacks still join the finished transaction, which flushes no entity any more. An
   * explicit flush throws on every attempt, so the other work of the record is at stake too.
   */
  private static Grounds afterCommit(Effect effect, Event event) {
    return effect.kind() == EffectKind.ENTITY && Transactions.around(event.frame()).isFinished()
        ? Grounds.open(
            Doubt.LOSS,
            effect.site(),
            "'%s' joins a transaction that has already committed, so the change may never be stored."
                .formatted(effect.call()),
            "Write before the commit, or in a method with Propagation.REQUIRES_NEW.")
        : Grounds.NONE;
  }

  private Grounds lostId(Effect effect) {
    return code.trace().meanings().hasLostId(effect.site())
        ? Grounds.open(
            Doubt.LOSS,
            effect.site(),
            "From Hibernate 6.6, '%s' always throws for a new entity whose generated id is set."
                .formatted(effect.call()),
            "Remove @GeneratedValue from the id.")
        : Grounds.NONE;
  }

  private static Grounds needsRow(Effect effect) {
    return effect.basis() == Basis.UNKNOWN_ROW
        ? Grounds.open(
            Doubt.LOSS,
            effect.site(),
            "'%s' only updates an object that has an id, and no row is seen to have it."
                .formatted(effect.call()),
            "Insert a new row with the template's insert().")
        : Grounds.NONE;
  }

  /** Hibernate flushes nothing in a read-only transaction, and says nothing of it. */
  private static Grounds readOnly(Effect effect, Event event) {
    Optional<Site> opened =
        Transactions.around(event.frame()).database().map(TransactionBoundary::site);
    return Grounds.all(
        event.frame().entered().stream()
            .flatMap(method -> method.annotationsWithOwner())
            .filter(annotation ->
                effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE
                    && opened.equals(Optional.of(annotation.site())))
            .filter(annotation ->
                annotation.member("readOnly").orElse(null) instanceof Expression.Literal flag
                    && flag.text().equals("true"))
            .map(annotation ->
                Grounds.open(
                    Doubt.LOSS,
                    effect.site(),
                    "'%s' writes in a read-only transaction, which may discard the change."
                        .formatted(effect.call()),
                    "Give this method a @Transactional of its own, without readOnly.")));
  }

  /** Without a unique key, a lookup before the insert only stops a copy that comes later. */
  private Grounds races(Effect effect, Event event) {
    if (effect.basis() != Basis.SCHEMA_WITHOUT_KEY || effect.isUnguarded()) {
      return Grounds.NONE;
    }
    CallMeanings meanings = code.trace().meanings();
    Optional<String> table =
        meanings.writeAt(Place.of(event.site(), event.frame())).map(Step.Write::store);
    Predicate<Site> asksTable =
        site ->
            meanings
                .accesses()
                .filter(place -> place.site().equals(site))
                .anyMatch(place -> meanings.checkAt(place).map(Step.Check::store).equals(table));
    return effect.evidence().stream()
            .filter(IdempotencyEvidence::accepted)
            .allMatch(guard -> !guard.site().equals(effect.site()) && asksTable.test(guard.site()))
        ? Grounds.open(
            Doubt.DUPLICATE,
            effect.site(),
            "The table has no unique key, so two consumers that get the same event at once both pass the check.",
            "Add a unique key on the columns that the check asks for.")
        : Grounds.NONE;
  }

  /** The row of an aborted attempt stays, and its key stops each retry before the sends commit. */
  private Grounds blocksRetry(Effect effect, Event event, FlowFact flow) {
    boolean blocks =
        effect.failsOnRetry()
            && !effect.evidence().isEmpty()
            && !flow.outputs().isEmpty()
            && !code.onlyProduces()
            && isInKafkaTransaction(event);
    return blocks
        ? Grounds.open(
            Doubt.LOSS,
            effect.site(),
            "If the Kafka transaction aborts after '%s' is committed, each retry fails on its key and the output is never sent."
                .formatted(effect.call()),
            "Use an upsert, or skip the insert when the row exists and send all the same.")
        : Grounds.NONE;
  }

  /** In a later round of a loop, an effect would seem to follow all others. */
  private Event firstVisitOf(Event event) {
    return code.events(other ->
            other.what() instanceof Event.Judged && other.isAt(event.site(), event.frame().path()))
        .findFirst()
        .orElse(event);
  }

  /**
   * No redelivery repeats the effects of code that consumes nothing, so they only count in a
   * transaction.
   */
  private boolean counts(Event event) {
    return event.what() instanceof Event.Judged
        && (!code.onlyProduces() || isInKafkaTransaction(event));
  }

  private boolean isInKafkaTransaction(Event event) {
    return event.frame().isIn(ScopeFact.class) || code.beginBefore(event).isPresent();
  }

  private static Optional<Effect> effectOf(Event event) {
    return Accesses.effectOf(event)
        .filter(effect -> effect.repetition() != Effect.Repetition.READS_ONLY);
  }
}
