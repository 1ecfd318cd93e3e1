package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.dialect.effect.guard.DeclaredInboxes;
import dev.eoslint.analyzer.dialect.effect.guard.GuardLedger;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.guard.UnreadLookups;
import dev.eoslint.analyzer.dialect.effect.guard.Write;
import dev.eoslint.analyzer.dialect.effect.idempotency.Assurances;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.CallerValues;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DatabaseCommit;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports what happens, with what guards it on the way. */
public final class EffectReporter implements CallObserver {

  private final EffectPlacement placement;
  private final Catalogue catalogue;
  private final Set<Site> reported = new HashSet<>();
  private final Set<Site> settled = new HashSet<>();
  private final Set<Site> committed = new HashSet<>();
  private final Map<Site, BooleanSupplier> mayHaveId = new HashMap<>();

  /** Where the publishers were created whose effects a later call has taken over. */
  private final Set<Site> subscribed = new HashSet<>();

  private final GuardLedger ledger = new GuardLedger();
  private final StateDoubts doubts = new StateDoubts(ledger);

  public EffectReporter(EffectPlacement placement, Catalogue catalogue) {
    this.catalogue = catalogue;
    this.placement = placement;
  }

  /**
   * Says that {@code invocation} has an effect.
   *
   * @param call class and method, for messages
   */
  public void happens(EffectKind kind, String call, WriteDescription write, Invocation invocation) {
    takeOverReceiver(invocation);
    Supplier<Effect> verdict = verdict(kind, call, write, invocation);
    Effect effect = verdict.get();
    boolean writes = effect.repetition() != Effect.Repetition.READS_ONLY;
    if (writes && kind.domain() == FailureDomain.RELATIONAL_DATABASE) {
      PendingWrites.add(effect, invocation.state());
    }
    placement.happens(effect, invocation);
    placement.place(() -> Optional.of(verdict.get()), invocation);
  }

  /**
   * Says that {@code invocation} returns a publisher, which runs {@code draft} for each subscriber.
   * A write without one in view is not checked, since code that was not followed may subscribe.
   *
   * @param request describes the draft if it is an HTTP request
   */
  public void awaitsSubscriber(
      Draft draft, Supplier<WriteDescription> request, Invocation invocation) {
    Site site = invocation.site();
    takeOverReceiver(invocation);
    List<Site> begins = placement.transactionsThatRepeat(invocation);
    if (begins.isEmpty()
        || site.library().isPresent()
        || Syntax.isDropped(site, invocation.frame())) {
      return;
    }
    draft
        .deferred()
        .map(Draft.Deferred::write)
        .or(() -> draft.verb().map(verb -> request.get()))
        .filter(write -> write.operation() != WriteOperation.READ)
        .ifPresent(write ->
            placement.leavesUnreadUnless(
                () -> subscribed.contains(site),
                new UnreadCall(
                    site,
                    "'%s' may run in a transaction, but the code that subscribes to it was not followed."
                        .formatted(draft.call().orElseGet(() -> callOf(invocation))),
                    "Check that it is safe to repeat, and suppress 'not-checked' there.",
                    /* inProcess= */ false,
                    begins,
                    Optional.empty())));
  }

  /** Notes that a call now stands for the effect of the publisher that it is made on. */
  private void takeOverReceiver(Invocation invocation) {
    invocation.receiver().stream()
        .flatMap(publisher -> invocation.state().objects(publisher, LibraryObject.class).stream())
        .forEach(publisher -> publisher.creation().ifPresent(subscribed::add));
  }

  /** Reports an effect unless, once all code has run, another call has reported it. */
  public void happensUnless(
      BooleanSupplier superseded,
      EffectKind kind,
      String call,
      WriteDescription write,
      Invocation invocation) {
    Supplier<Effect> verdict = verdict(kind, call, write, invocation);
    placement.place(
        () -> superseded.getAsBoolean() ? Optional.empty() : Optional.of(verdict.get()),
        invocation);
  }

  /**
   * Reports an assumed effect to the Kafka transactions around it. For a verdict it stays a gap.
   */
  public void mayHappen(
      EffectKind kind, String call, WriteDescription write, Invocation invocation) {
    placement.placeInTransactions(verdict(kind, call, write, invocation), invocation);
  }

  private Supplier<Effect> verdict(
      EffectKind kind, String call, WriteDescription write, Invocation invocation) {
    Assurances assurances = assurances(kind, invocation);
    Judgement judged =
        WriteJudge.judge(
            placement.consumes()
                ? write
                : write.keyedBy(new CallerValues(invocation.frame()), invocation.site()),
            assurances);
    reported.add(invocation.site());
    if (judged.untraced()) {
      StoreLog.doubtsKey(invocation);
    }
    boolean needsGuard =
        switch (judged.repetition()) {
          case ADDS_ANOTHER_EFFECT, ADDS_OR_FAILS -> true;
          case UNDECIDED -> KafkaTransactions.surround(invocation);
          case READS_ONLY, SAME_END_STATE -> false;
        };
    boolean overwritesRow =
        judged.repetition() == Effect.Repetition.SAME_END_STATE
            && kind.domain() == FailureDomain.RELATIONAL_DATABASE
            && KafkaTransactions.surround(invocation);
    Supplier<List<IdempotencyEvidence>> guards =
        needsGuard || overwritesRow ? ledger.evidence(kind.domain(), invocation) : List::of;
    if (needsGuard) {
      UnreadLookups.noteBefore(guards, invocation);
    }
    boolean declared =
        assurances.declared()
            || invocation.type().map(JavaType::name).filter(catalogue::isDeclared).isPresent();
    Optional<RetryInput> input =
        judged
            .grounds()
            .filter(any -> placement.consumes() && !declared)
            .map(any -> RetryInput.of(kind, ledger, invocation));
    Site site = invocation.site();
    List<CallStep> path = invocation.frame().path();
    Optional<String> declarable =
        invocation
            .type()
            .filter(type -> !type.isVariable())
            .map(JavaType::name)
            .filter(type -> catalogue.isDeclared(type) || !catalogue.knows(type));
    return () -> {
      boolean withdrawn = settled.contains(site) && !committed.contains(site);
      // An insert that is always rolled back leaves no row for a retry to fail on.
      Effect.Repetition repetition =
          withdrawn && judged.repetition() == Effect.Repetition.ADDS_OR_FAILS
              ? Effect.Repetition.UNDECIDED
              : judged.repetition();
      boolean restsOnCheck =
          ledger.hasUntracedKey(site, path)
              && guards.get().stream().anyMatch(EffectReporter::stopsRetry);
      Optional<String> doubt = input.flatMap(any -> doubts.about(new Place(site, path)));
      Optional<PassGrounds.OfCall> grounds =
          judged
              .grounds()
              .filter(any -> doubt.isEmpty())
              .filter(any -> !restsOnCheck && input.filter(it -> it.mayDiffer(ledger)).isEmpty());
      // A write whose key or data may differ in a retry is safe if no retry gets to it.
      Stream<IdempotencyEvidence> checks =
          needsGuard
              ? guards.get().stream()
              : grounds.isPresent()
                  ? Stream.empty()
                  : guards.get().stream().filter(EffectReporter::stopsRetry);
      List<IdempotencyEvidence> evidence =
          Stream.concat(judged.evidence().stream(), checks).toList();
      return new Effect(
          site,
          kind,
          call,
          repetition,
          doubt.orElse(judged.reason()),
          evidence,
          path,
          withdrawn ? Basis.CODE : doubt.isPresent() ? Basis.DOUBTED_STATE : basisOf(judged, site),
          declarable,
          WriteJudge.failsOnRetry(site, repetition, evidence),
          grounds);
    };
  }

  /**
   * Says that the object of a save may have a stored id if {@code hasId} holds once all code has
   * run.
   */
  public void mayOverwriteIf(BooleanSupplier hasId, Site save) {
    mayHaveId.put(save, hasId);
  }

  private Basis basisOf(Judgement judged, Site call) {
    return judged.basis() == Basis.UNKNOWN_ID
            && mayHaveId.getOrDefault(call, () -> false).getAsBoolean()
        ? Basis.SEEMS_REPEATABLE
        : judged.basis();
  }

  private static boolean stopsRetry(IdempotencyEvidence guard) {
    return guard.grounds().equals(Optional.of(PassGrounds.OfCall.DUPLICATE_CHECK));
  }

  private Assurances assurances(EffectKind kind, Invocation call) {
    List<EffectKind> declared = new Declarations(catalogue.declared(), call).repeatableKinds();
    return new Assurances(
        call.site(),
        !declared.isEmpty(),
        declared.stream().anyMatch(each -> each.domain() == kind.domain()),
        DeclaredInboxes.surround(call.frame()),
        kind.domain() == FailureDomain.RELATIONAL_DATABASE
            && DeclaredInboxes.inTransactionOf(call.frame()).isPresent());
  }

  List<DeclaredClient> declaredClients() {
    return catalogue.declared();
  }

  public boolean hasReported(Site call) {
    return reported.contains(call);
  }

  /** Says that {@code invocation} changes what checks of a store will find. */
  public void writes(Write write, String call, Invocation invocation) {
    if (write.kind() != Write.Kind.COLUMN) {
      StoreLog.writes(write, invocation);
    }
    ledger.add(write, call, invocation);
  }

  /** Says that {@code invocation} commits what was written to a relational database. */
  public void commits(String call, Invocation invocation) {
    List<Effect> writes = PendingWrites.take(invocation.state());

    writes.forEach(write -> committed.add(write.site()));
    if (!writes.isEmpty()) {
      placement.commits(
          new DatabaseCommit(
              invocation.site(),
              call,
              writes,
              GuardLedger.hasBarrier(FailureDomain.RELATIONAL_DATABASE, invocation.state()),
              true,
              invocation.frame().path()),
          invocation);
    }
  }

  /**
   * Withdraws what was assumed of a call: it only prepares a request, or its write is rolled back.
   */
  public void settle(Site call) {
    settled.add(call);
  }

  /** Returns {@code Type.method} as the source calls it. */
  public static String callOf(Invocation invocation) {
    return invocation.type().map(type -> type.simpleName() + ".").orElse("") + invocation.method();
  }

  public StateDoubts doubts() {
    return doubts;
  }

  public GuardLedger ledger() {
    return ledger;
  }
}
