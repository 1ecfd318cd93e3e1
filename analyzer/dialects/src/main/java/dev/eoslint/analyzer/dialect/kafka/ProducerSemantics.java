package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.kafka.offsets.OffsetTransfers;
import dev.eoslint.analyzer.dialect.kafka.producer.Callbacks;
import dev.eoslint.analyzer.dialect.kafka.producer.HeldRecords;
import dev.eoslint.analyzer.dialect.kafka.producer.ProducerCreation;
import dev.eoslint.analyzer.dialect.kafka.producer.SameIdProducers;
import dev.eoslint.analyzer.dialect.kafka.producer.UnclosedProducers;
import dev.eoslint.analyzer.dialect.kafka.transaction.Abandonment;
import dev.eoslint.analyzer.dialect.kafka.transaction.ProtocolRecord;
import dev.eoslint.analyzer.dialect.kafka.transaction.RedundantWaits;
import dev.eoslint.analyzer.dialect.kafka.transaction.TransactionCalls;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.RedundantWait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code KafkaProducer}: creation, the calls of the protocol, sends. */
final class ProducerSemantics {

  private final FactCollector facts;

  private final ProtocolRecord record;
  private final TransactionCalls transactions;
  private final Sends sends;

  private final Callbacks callbacks;
  private final SendResults results;

  private final UnclosedProducers unclosed;
  private final RedundantWaits waits;
  private final HeldRecords held;

  ProducerSemantics(
      FactCollector facts, SendResults results, RedundantWaits waits, HeldRecords held) {
    this.waits = waits;
    this.held = held;
    this.facts = facts;

    this.record = new ProtocolRecord(facts);
    this.transactions = new TransactionCalls(facts);
    this.callbacks = new Callbacks(facts);
    this.sends = new Sends(facts, callbacks, results);

    this.results = results;

    this.unclosed = new UnclosedProducers(facts);
  }

  Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.method().equals("<init>")) {
      return Optional.of(new ProducerCreation(facts).create(invocation));
    }
    List<Integer> producers = invocation.receivers();
    List<AbstractValue> futures = new ArrayList<>();
    for (int producer : producers) {
      callbacks.noteCall(producer, invocation);
      apply(producer, invocation, futures);
    }
    return Optional.of(futures.isEmpty() ? AbstractValue.opaque() : AbstractValue.join(futures));
  }

  private void apply(int producer, Invocation invocation, List<AbstractValue> futures) {
    State state = invocation.state();
    switch (invocation.method()) {
      case "initTransactions" -> initialise(producer, invocation);
      case "beginTransaction" -> {
        record.call(producer, ProducerCall.Kind.BEGIN, invocation);
        new SameIdProducers(facts).used(producer, invocation);
        unclosed.begins(producer, invocation);
        RedundantWaits.begins(producer, state);
        transactions.begin(producer, invocation);
      }
      case "commitTransaction" -> {
        record.call(producer, ProducerCall.Kind.COMMIT, invocation);
        new SameIdProducers(facts).used(producer, invocation);
        results.commit(producer, invocation);
        waits.commits(producer, state);
        transactions.commit(producer, invocation);
      }
      case "abortTransaction" -> {
        record.call(producer, ProducerCall.Kind.ABORT, invocation);
        transactions.abort(producer, invocation);
      }
      case "close" -> close(producer, invocation);
      case "send" -> {
        record.call(producer, ProducerCall.Kind.SEND, invocation);
        futures.add(sends.send(producer, invocation));
        goOnIfPossible(producer, state);
      }
      case "flush" -> {
        waits.waits(
            producer, RedundantWait.Kind.FLUSH, invocation.site(), state, invocation.frame());
        HeldRecords.waitedFor(producer, state);
      }
      case "sendOffsetsToTransaction" -> {
        record.call(producer, ProducerCall.Kind.SEND_OFFSETS, invocation);
        new OffsetTransfers(facts).send(producer, invocation);
        goOnIfPossible(producer, state);
      }
      default -> {
        // Other calls neither open nor close a transaction.
      }
    }
  }

  private void initialise(int producer, Invocation invocation) {
    record.call(producer, ProducerCall.Kind.INITIALISE, invocation);
    State state = invocation.state();
    new SameIdProducers(facts).initializes(producer, invocation);
    new ProducerCreation(facts).initializes(producer, state);
    state.setStatus(
        producer,
        new ProducerTypestate.Ready(
            invocation.site(), ProducerCall.Kind.INITIALISE, Optional.empty()));
    Witnesses.establish(producer, state, invocation.frame());
  }

  /** Every call on a producer that failed for good throws. */
  private static void goOnIfPossible(int producer, State state) {
    if (!state.moveStatuses(
        producer, status -> Optional.of(status).filter(any -> !(any instanceof FatalError)))) {
      state.markUnreachable();
    }
  }

  private static ProducerTypestate.Closed closed(Typestate before) {
    if (before instanceof ProducerTypestate.Closed closed) {
      return closed;
    } else if (before instanceof FatalError failed) {
      return new ProducerTypestate.Closed(failed.caught(), Optional.empty());
    } else if (before instanceof InTransaction open && open.caught().isEmpty()) {
      return new ProducerTypestate.Closed(Optional.empty(), Optional.of(open.scope()));
    }
    return ProducerTypestate.Closed.normally();
  }

  private void close(int producer, Invocation invocation) {

    new Abandonment(facts).closes(producer, invocation);
    unclosed.closes(producer, invocation);
    held.closes(producer, invocation);
    for (InTransaction open : invocation.state().statuses(producer, InTransaction.class)) {
      transactions.closes(open, invocation.site(), invocation.state());
    }
    if (invocation.state().statuses(producer).isEmpty()) {
      invocation.state().setStatus(producer, ProducerTypestate.Closed.normally());
    }
    invocation.state().changeStatuses(producer, ProducerSemantics::closed);
    if (ProducerCreation.isBeforeThread(producer, invocation)) {
      facts.client(producer).ifPresent(ClientFact::markClosedByAnotherThread);
    }
    facts
        .client(producer)
        .filter(fact -> fact.path().equals(invocation.frame().path()))
        .ifPresent(ClientFact::markShortLived);
  }
}
