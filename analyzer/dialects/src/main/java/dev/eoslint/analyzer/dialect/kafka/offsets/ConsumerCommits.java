package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.dialect.kafka.consumer.PipelineJoining;
import dev.eoslint.analyzer.dialect.kafka.consumer.PlainLoops;
import dev.eoslint.analyzer.dialect.kafka.consumer.Rounds;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.Round;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import java.util.List;

/** What commits of consumers do, in transactions, beside them and after them. */
public record ConsumerCommits(FactCollector facts, PlainLoops loops) {

  /** Notes that {@code consumer} commits offsets. */
  public void commit(int consumer, Invocation invocation) {
    loops.commits(consumer, invocation);
    Action.OffsetCommit commit =
        new Action.OffsetCommit(
            invocation.site(), Action.Means.CONSUMER, invocation.frame().path());
    OpenTransactions.around(invocation.state(), invocation.frame())
        .forEach(transaction ->
            transaction.scope().add(OpenTransactions.relativeTo(commit, transaction)));

    noteBesideTransaction(consumer, invocation);
    Rounds.change(consumer, invocation.state(), round -> round.committedAt(invocation.site()));
    boolean readsAgain =
        PipelineJoining.polls(consumer, invocation.state()).stream()
            .anyMatch(poll -> poll.round().positioned());
    if (!readsAgain) {
      LastOffsets.committed(invocation, facts);
    }
  }

  /**
   * A position that the code has set is not that of the records in the transaction. What a commit
   * after the loop does is left to the model checker.
   */
  private void noteBesideTransaction(int consumer, Invocation commit) {
    State state = commit.state();
    List<ConsumerTypestate.Polled> polls = PipelineJoining.polls(consumer, state);
    boolean behindLoop =
        polls.stream().noneMatch(poll -> commit.frame().loops().containsAll(poll.loops()));
    if (!behindLoop) {
      List<CallStep> path = commit.frame().path();
      for (ConsumerTypestate.Polled poll : polls) {
        Round round = poll.round();
        boolean committed = round.outcome() == Round.Outcome.COMMITTED && !round.aborted();
        if (round.transaction().isPresent() && !round.positioned() && !givesUp(round, commit)) {
          facts
              .protocol()
              .addCommitBeside(commit.site(), path, consumer, round.transaction().get(), committed);
        }
      }
    }
  }

  /** Code that has used up its retries deliberately skips records whose transaction was aborted. */
  private static boolean givesUp(Round round, Invocation commit) {
    return Rounds.isOver(round, commit.state())
        && commit.frame().conditions().stream().anyMatch(commit.engine()::isThreshold);
  }
}
