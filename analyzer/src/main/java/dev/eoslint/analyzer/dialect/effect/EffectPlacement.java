package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectSink;
import dev.eoslint.analyzer.dialect.kafka.consumer.PlainLoops;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.DatabaseCommit;
import dev.eoslint.analyzer.model.Effect;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Puts an effect where it belongs: into the transaction that is open for certain, or else into the
 * processing of the records that were polled.
 */
final class EffectPlacement implements EffectSink {

  private final FactCollector facts;
  private final PlainLoops loops;
  private final Map<Effect, Set<ScopeFact>> writtenIn = new HashMap<>();

  EffectPlacement(FactCollector facts) {
    this.facts = facts;
    this.loops = new PlainLoops(facts);
  }

  @Override
  public void happens(Effect effect, Invocation invocation) {
    Operation.of(effect).ifPresent(operation -> facts.trace().add(operation, invocation));
    if (effect.repetition() != Effect.Repetition.READS_ONLY) {
      loops.processes(invocation);
    }
    Frame frame = invocation.frame();
    if (facts.addToEnclosing(effect, frame)) {
      return;
    }
    List<InTransaction> open = OpenTransactions.around(invocation.state(), frame);
    // What is left open when its loop ends was given up by an exception or a fenced producer.
    open.stream()
        .filter(transaction -> frame.loops().containsAll(transaction.loops()))
        .forEach(
            transaction -> {
              transaction.scope().add(OpenTransactions.relativeTo(effect, transaction));
              writtenIn
                  .computeIfAbsent(effect, fresh -> new LinkedHashSet<>())
                  .add(transaction.scope());
            });
    if (open.isEmpty() && !OpenTransactions.mayBeOpen(invocation.state())) {
      addToProcessing(effect, invocation);
    }
  }

  /**
   * A commit belongs to the transaction that is open around it; behind a transaction, to the one
   * that it commits the writes of.
   */
  @Override
  public void commits(DatabaseCommit commit, Invocation invocation) {
    Frame frame = invocation.frame();
    if (facts.addToEnclosing(commit, frame)) {
      return;
    }
    List<InTransaction> open = OpenTransactions.around(invocation.state(), frame);
    open.stream()
        .filter(transaction -> frame.loops().containsAll(transaction.loops()))
        .forEach(
            transaction ->
                transaction.scope().add(OpenTransactions.relativeTo(commit, transaction)));
    if (open.isEmpty() && !OpenTransactions.mayBeOpen(invocation.state())) {
      DatabaseCommit behind =
          new DatabaseCommit(
              commit.site(), commit.call(), commit.writes(), commit.remembers(), false, List.of());
      commit.writes().stream()
          .flatMap(write -> writtenIn.getOrDefault(write, Set.of()).stream())
          .forEach(scope -> scope.add(behind));
    }
  }

  private void addToProcessing(Effect effect, Invocation invocation) {
    for (int object : invocation.state().objectsWithStatus()) {
      for (Typestate status : invocation.state().statuses(object)) {
        if (status instanceof ConsumerTypestate.Polled polled
            && polled.detachments() == invocation.frame().detachments()
            && !polled.loops().isEmpty()
            && invocation.frame().loops().containsAll(polled.loops())) {
          PipelineFact pipeline =
              facts.pipeline(
                  object,
                  new PipelineFact(polled.site(), facts.client(object), invocation.frame().path()));
          pipeline.add(Actions.withPath(effect, pipeline.pathFrom(invocation.frame().path())));
        }
      }
    }
  }
}
