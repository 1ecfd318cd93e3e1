package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate.Subscription;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.Round;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SpanningTransaction;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Who learns of a rebalance, and the transactions that one would meet. */
public record Subscriptions(FactCollector facts) {

  /** Attribute of a consumer: the call that subscribes it without a rebalance listener. */
  private static final String UNHEARD = "subscribed without listener";

  private static final String NO_LISTENER = "none";

  /** Returns who decides which partitions {@code consumer} reads. */
  public static Subscription of(int consumer, State state) {
    Set<Subscription> all =
        state.statuses(consumer).stream()
            .map(status -> {
              if (status instanceof ConsumerTypestate.Idle idle) {
                return idle.subscription();
              }
              return status instanceof ConsumerTypestate.Polled polled
                  ? polled.subscription()
                  : Subscription.UNSEEN;
            })
            .collect(Collectors.toSet());
    return all.size() > 1
        ? Subscription.EITHER
        : all.stream().findFirst().orElse(Subscription.UNSEEN);
  }

  /** Says that {@code consumer} has new records, from a poll inside {@code loops}. */
  public static void polled(int consumer, Site poll, List<Site> loops, State state, Frame frame) {
    state.setStatus(
        consumer,
        new ConsumerTypestate.Polled(
            poll, loops, frame.detachments(), of(consumer, state), Round.fresh()));
  }

  /** Remembers whether a rebalance listener comes with a subscription. */
  public static void remember(int consumer, Invocation invocation) {
    AbstractValue unheard =
        isHeard(invocation)
            ? AbstractValue.opaque()
            : AbstractValue.known(NO_LISTENER, invocation.site());
    invocation.state().setAttribute(consumer, UNHEARD, unheard);
  }

  /** A listener that does nothing when partitions are revoked is none. */
  private static boolean isHeard(Invocation invocation) {
    Optional<Instance> instance = invocation.argumentAs(1, Instance.class);
    if (instance.isEmpty()) {
      return invocation.argument(1).isPresent();
    }
    List<MethodSymbol> revoked = instance.get().type().methods("onPartitionsRevoked", 1);
    return revoked.isEmpty() || !revoked.stream().allMatch(Subscriptions::isEmpty);
  }

  private static boolean isEmpty(MethodSymbol method) {
    return method.declaration().body().filter(body -> body.statements().isEmpty()).isPresent();
  }

  /** Notes a transaction with earlier records of {@code consumer} that is open when it polls. */
  public void polls(int consumer, Invocation invocation) {
    State state = invocation.state();
    Optional<Site> unheard = unheard(consumer, state).filter(any -> isInGroup(consumer, state));
    for (InTransaction open : state.allStatuses(InTransaction.class)) {
      if (open.isFilledBy(consumer, invocation.frame())) {
        addWait(open.scope(), invocation);
        if (unheard.isPresent() && open.scope().ends(ScopeFact.Ending.AT_THRESHOLD)) {
          facts.see(
              new SpanningTransaction(unheard.get(), invocation.site(), open.scope().begin()));
        }
      }
    }
  }

  /**
   * A transaction that stays open over polls waits until it holds enough records.
   *
   * <p>Source: {@code TransactionStateManager.timedOutTransactions}: the coordinator aborts it when
   * the records take longer to come.
   */
  private static void addWait(ScopeFact scope, Invocation poll) {
    List<CallStep> path = scope.pathFrom(poll.frame().path());
    Wait.Length length = new Wait.Length.Until("the batch is full");
    scope.addPoll(new Wait(poll.site(), "poll", length, true, false, false, path));
  }

  private static Optional<Site> unheard(int consumer, State state) {
    return state
        .attribute(consumer, UNHEARD)
        .filter(how -> how.text().filter(NO_LISTENER::equals).isPresent())
        .flatMap(how -> how.asValue().innermostOrigin());
  }

  private static boolean isInGroup(int consumer, State state) {
    List<ConsumerTypestate.Polled> polls = PipelineJoining.polls(consumer, state);
    return !polls.isEmpty()
        && polls.stream()
            .allMatch(poll -> poll.subscription() == ConsumerTypestate.Subscription.GROUP);
  }
}
