package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.model.PollingFault;
import java.util.List;
import java.util.Optional;

/** Brings consumers and the transactions that process their records together. */
public final class PipelineJoining {

  private final FactCollector facts;

  public PipelineJoining(FactCollector facts) {
    this.facts = facts;
  }

  /** Says that {@code transaction} processes records or offsets of the consumer {@code id}. */
  public void join(int id, InTransaction transaction, Invocation invocation) {
    Optional<ConsumerTypestate.Polled> polled = lastPoll(id, invocation.state());
    if (polled.isEmpty()) {
      return;
    }
    facts
        .pipeline(
            id, new PipelineFact(polled.get().site(), facts.client(id), invocation.frame().path()))
        .addTransaction(
            transaction.scope(),
            polls(id, invocation.state()).stream().allMatch(poll -> takesWhole(poll, transaction)));
    transaction.scope().addConsumer(id);
    polls(id, invocation.state())
        .forEach(poll -> noteEarlierCommit(id, poll, transaction, invocation));
    Rounds.change(id, invocation.state(), round -> round.in(transaction.scope()));
  }

  /** A loop around the begin that does not poll begins several transactions for one poll. */
  private static boolean takesWhole(ConsumerTypestate.Polled poll, InTransaction transaction) {
    return poll.detachments() == transaction.detachments()
        && poll.loops().containsAll(transaction.loops());
  }

  private void noteEarlierCommit(
      int consumer,
      ConsumerTypestate.Polled poll,
      InTransaction transaction,
      Invocation invocation) {
    poll.round()
        .committed()
        .ifPresent(
            commit ->
                facts
                    .protocol()
                    .addCommitBeside(
                        new PollingFault(
                            PollingFault.Kind.COMMITS_BESIDE_TRANSACTION,
                            commit,
                            transaction.scope().begin(),
                            invocation.frame().path()),
                        consumer,
                        transaction.scope()));
  }

  public static List<ConsumerTypestate.Polled> polls(int id, State state) {
    return state.statuses(id).stream()
        .filter(ConsumerTypestate.Polled.class::isInstance)
        .map(ConsumerTypestate.Polled.class::cast)
        .toList();
  }

  private static Optional<ConsumerTypestate.Polled> lastPoll(int id, State state) {
    return polls(id, state).stream().findFirst();
  }
}
