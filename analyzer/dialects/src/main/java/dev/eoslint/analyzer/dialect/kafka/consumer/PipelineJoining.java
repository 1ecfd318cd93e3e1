package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;

/** Brings consumers and the transactions that process their records together. */
public record PipelineJoining(FactCollector facts) {

  /** Says that {@code transaction} processes records or offsets of the consumer {@code id}. */
  public void join(int id, InTransaction transaction, Invocation invocation) {
    List<ConsumerTypestate.Polled> polls = polls(id, invocation.state());
    ScopeFact scope = transaction.scope();
    if (polls.isEmpty() || isSettledApart(polls.get(0), scope, invocation.frame())) {
      return;
    }
    List<CallStep> path = invocation.frame().path();
    facts
        .pipeline(id, new PipelineFact(polls.get(0).site(), facts.client(id), path))
        .addTransaction(scope, polls.stream().allMatch(poll -> takesWhole(poll, transaction)));
    scope.addConsumer(id);
    polls.stream()
        .flatMap(poll -> poll.round().committed().stream())
        .forEach(earlier ->
            facts.protocol().addCommitBeside(earlier, path, id, scope, /* committed= */ false));
    Rounds.change(id, invocation.state(), round -> round.in(scope));
  }

  /**
   * A method that polls and sends the offsets settles its records. A transaction after its return,
   * or of an unknown producer in another method, only works on state that they have left.
   */
  private static boolean isSettledApart(
      ConsumerTypestate.Polled poll, ScopeFact other, Frame frame) {
    return frame.type().declaration().methods().stream()
        .filter(method -> method.site().contains(poll.site()))
        .filter(method -> CalledNames.in(method).contains("sendOffsetsToTransaction"))
        .anyMatch(method ->
            !frame.entered().contains(new MethodSymbol(frame.type(), method))
                || (other.producer().isEmpty() && !method.site().contains(other.begin())));
  }

  /** A loop around the begin that does not poll begins several transactions for one poll. */
  private static boolean takesWhole(ConsumerTypestate.Polled poll, InTransaction transaction) {
    return poll.detachments() == transaction.detachments()
        && poll.loops().containsAll(transaction.loops());
  }

  public static List<ConsumerTypestate.Polled> polls(int id, State state) {
    return state.statuses(id, ConsumerTypestate.Polled.class);
  }
}
