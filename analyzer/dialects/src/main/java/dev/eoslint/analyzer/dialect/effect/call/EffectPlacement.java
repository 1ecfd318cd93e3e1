package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate.Polled;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.Round;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.EvidentScope;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DatabaseCommit;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.SenderEffect;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Puts an effect where it belongs: into the transaction that is open around it, or else into the
 * processing of the records that were polled.
 */
public final class EffectPlacement {

  private final FactCollector facts;

  private final Map<Effect, Set<ScopeFact>> writtenIn = new HashMap<>();
  private final List<Runnable> pending = new ArrayList<>();

  public EffectPlacement(FactCollector facts) {
    this.facts = facts;
  }

  /** Returns whether the running code has got a record. */
  boolean consumes() {
    return facts.trace().consumes();
  }

  /**
   * Returns where the Kafka transactions begin whose retry repeats a call. For a call on another
   * thread, those are the transactions that the run had opened before it handed the work off.
   */
  List<Site> transactionsThatRepeat(Invocation call) {
    List<Site> around = KafkaTransactions.beginsAround(call.state(), call.frame());
    return !around.isEmpty() || call.frame().detachments() == 0
        ? around
        : facts.trace().events().stream()
            .flatMap(event -> event.frame().scopes(ScopeFact.class))
            .map(ScopeFact::begin)
            .distinct()
            .toList();
  }

  /** Records a call as not followed unless, once all code has run, it has been. */
  void leavesUnreadUnless(BooleanSupplier followed, UnreadCall call) {
    pending.add(() -> {
      if (!followed.getAsBoolean()) {
        facts.see(call);
      }
    });
  }

  /** Says that an effect happens, before all evidence on it is known. */
  void happens(Effect effect, Invocation invocation) {
    Operation.of(effect).ifPresent(operation -> facts.trace().add(operation, invocation));

    for (InTransaction transaction :
        KafkaTransactions.open(invocation.state(), invocation.frame())) {
      writtenIn.computeIfAbsent(effect, fresh -> new LinkedHashSet<>()).add(transaction.scope());
    }
  }

  /**
   * Adds the action that {@code verdict} yields, once all code has run, to what is around the call.
   */
  void place(Supplier<Optional<? extends Action>> verdict, Invocation invocation) {
    facts.trace().acts(verdict, invocation);
    Frame frame = repeating(invocation.state(), invocation.frame());
    boolean enclosed = frame.isIn(ScopeFact.class) || frame.isIn(PipelineFact.class);
    List<InTransaction> transactions =
        enclosed ? List.of() : KafkaTransactions.open(invocation.state(), frame);
    List<PipelineFact> pipelines =
        enclosed || !transactions.isEmpty() ? List.of() : pollLoops(invocation.state(), frame);
    List<Site> undoing = undoing(invocation, frame);
    Supplier<Optional<ScopeFact>> opened = facts.synchronizedTransactions().around(frame);
    pending.add(() ->
        verdict
            .get()
            .filter(action -> !isUndone(action, undoing) && !joins(opened.get(), action, frame))
            .ifPresent(action -> add(action, frame, transactions, pipelines)));
  }

  /** Returns whether the abort of these transactions rolls an action back, and notes it if so. */
  private boolean isUndone(Action action, List<Site> undoing) {
    if (undoing.isEmpty() || !(action instanceof Effect effect) || !isOfDatabase(effect)) {
      return false;
    }
    undoing.forEach(begin -> facts.see(new SenderEffect(effect, begin, true)));
    return true;
  }

  /**
   * Adds an action to the transaction that a send has opened, and returns whether it belongs to it.
   */
  private boolean joins(Optional<ScopeFact> opened, Action action, Frame frame) {
    if (opened.isEmpty() || !(action instanceof Effect effect)) {
      return false;
    }
    ScopeFact transaction = opened.get();
    Effect inside = (Effect) Actions.withPath(effect, transaction.pathFrom(frame.path()));
    if (belongsToTransaction(effect, frame)) {
      transaction.add(inside);
      return true;
    }
    facts.see(new SenderEffect(inside, transaction.begin(), joinsDatabase(effect, frame)));
    return false;
  }

  /** Returns whether the manager of a database transaction covers an effect. */
  private static boolean joinsDatabase(Effect effect, Frame frame) {
    return isOfDatabase(effect)
        || (effect.kind().domain() == FailureDomain.NOSQL_DATABASE
            && frame.type().project().mentions("MongoTransactionManager"));
  }

  /**
   * Returns whether the rules judge an effect in a transaction that a send has opened. Without a
   * record that comes again, the method is an ordinary transaction of the database: its writes roll
   * back, and only a request to another service needs a key for the caller's retry.
   */
  private static boolean belongsToTransaction(Effect effect, Frame frame) {
    return frame.isIn(PipelineFact.class) || effect.kind().isRequest();
  }

  /**
   * Returns the frame whose retry repeats a call. A joined task counts as a direct call, unless it
   * has a transaction or a poll loop of its own, like a worker that is joined at shutdown.
   */
  private Frame repeating(State state, Frame own) {
    Frame waiting = own.onWaitingThread();
    boolean standsAlone =
        waiting.detachments() != own.detachments()
            && (own.isIn(ScopeFact.class)
                || own.isIn(PipelineFact.class)
                || !KafkaTransactions.open(state, own).isEmpty()
                || !pollLoops(state, own).isEmpty());
    return standsAlone ? own : waiting;
  }

  private void add(
      Action action, Frame frame, List<InTransaction> transactions, List<PipelineFact> pipelines) {
    if (transactions.isEmpty() && EvidentScope.take(action, frame)) {
      return;
    }
    facts.addToEnclosing(action, frame);
    transactions.forEach(each -> each.scope().add(OpenTransactions.relativeTo(action, each)));
    // Beside a transaction, a handler only reports that it has failed.
    pipelines.stream()
        .filter(each -> each.transactions().isEmpty() || !frame.handlesException())
        .forEach(each -> each.add(Actions.withPath(action, each.pathFrom(frame.path()))));
  }

  /**
   * Returns the begins of the transactions whose abort rolls the database back too. Then only the
   * redelivery of a record repeats a write to it.
   */
  private List<Site> undoing(Invocation write, Frame repeating) {
    boolean rollsBack =
        !repeating.isIn(PipelineFact.class)
            && (JointRollback.isChained(repeating)
                || (!facts.trace().consumes() && JointRollback.encloses(write)));
    return rollsBack ? KafkaTransactions.beginsAround(write.state(), repeating) : List.of();
  }

  private static boolean isOfDatabase(Effect effect) {
    return effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE;
  }

  /** Adds an effect to the transactions around a call, and leaves the verdicts as they are. */
  void placeInTransactions(Supplier<Effect> verdict, Invocation call) {
    Frame frame = repeating(call.state(), call.frame());
    List<Site> undoing = undoing(call, frame);
    if (!undoing.isEmpty() && isUndone(verdict.get(), undoing)) {
      return;
    } else if (frame.isIn(ScopeFact.class) || frame.isIn(KafkaTransactions.Topology.class)) {
      pending.add(() -> add(verdict.get(), frame, List.of(), List.of()));
    } else if (frame.isIn(EvidentScope.class)
        && KafkaTransactions.open(call.state(), frame).isEmpty()) {
      pending.add(() -> EvidentScope.take(verdict.get(), frame));
    } else {
      Supplier<Optional<ScopeFact>> opened = facts.synchronizedTransactions().around(frame);
      pending.add(() -> joins(opened.get(), verdict.get(), frame));
      for (InTransaction each : KafkaTransactions.open(call.state(), frame)) {
        pending.add(() -> each.scope().add(OpenTransactions.relativeTo(verdict.get(), each)));
      }
    }
  }

  /** Adds the actions, now that all code has run. */
  public void finish() {
    pending.forEach(Runnable::run);
  }

  /**
   * A commit belongs to the transaction that is open around it; behind a transaction, to the one
   * that it commits the writes of.
   */
  void commits(DatabaseCommit commit, Invocation invocation) {
    Frame frame = invocation.frame();
    if (facts.addToEnclosing(commit, frame)) {
      return;
    }
    List<InTransaction> open = KafkaTransactions.open(invocation.state(), invocation.frame());
    open.forEach(
        transaction -> transaction.scope().add(OpenTransactions.relativeTo(commit, transaction)));
    if (open.isEmpty() && !OpenTransactions.mayBeOpen(invocation.state())) {
      DatabaseCommit behind =
          new DatabaseCommit(
              commit.site(), commit.call(), commit.writes(), commit.remembers(), false, List.of());
      commit.writes().stream()
          .flatMap(write -> writtenIn.getOrDefault(write, Set.of()).stream())
          .forEach(scope -> scope.add(behind));
    }
  }

  /** A poll that a scheduler repeats has no loop around it. */
  private static boolean goesOverRecords(Frame frame) {
    return frame.iterations().stream()
        .flatMap(iteration -> iteration.element().stream())
        .anyMatch(element -> element.simpleName().equals("ConsumerRecord"));
  }

  /** What follows the commit of a transaction is not repeated, since the offsets were in it. */
  private List<PipelineFact> pollLoops(State state, Frame frame) {
    List<PipelineFact> pipelines = new ArrayList<>();
    for (int id : state.protocol().idsOf(Polled.class)) {
      for (Polled poll : state.statuses(id, Polled.class)) {
        if (poll.detachments() == frame.ownDetachments()
            && (!poll.loops().isEmpty() || goesOverRecords(frame))
            && poll.watches(frame)
            && poll.round().outcome() == Round.Outcome.OPEN) {
          List<CallStep> toLoop =
              frame.path().stream()
                  .takeWhile(
                      step -> poll.loops().stream().noneMatch(loop -> loop.contains(step.site())))
                  .toList();
          pipelines.add(
              facts.pipeline(id, new PipelineFact(poll.site(), facts.client(id), toLoop)));
        }
      }
    }
    return pipelines;
  }
}
