package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.kafka.consumer.PipelineJoining;
import dev.eoslint.analyzer.dialect.kafka.consumer.ShareConsumers;
import dev.eoslint.analyzer.dialect.kafka.producer.Callbacks;
import dev.eoslint.analyzer.dialect.kafka.producer.HeldRecords;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.TransactionClock;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.ShareUse;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** {@code send}: records that become part of a transaction, or not. */
record Sends(FactCollector facts, Callbacks callbacks, SendResults results) {

  private static final String EXCEPTION = "java.lang.Exception";
  private static final String TRANSACTIONAL_ID = "transactional.id";

  /** Returns the future. */
  AbstractValue send(int producer, Invocation invocation) {
    AbstractValue record = invocation.argumentOrOpaque(0);
    Value topic = KafkaClientSemantics.topicOf(record, invocation.state());
    List<InTransaction> open = OpenTransactions.of(producer, invocation.state());
    Set<Integer> sources = Sources.of(record, invocation.state());
    Action.Send send = new Action.Send(invocation.site(), topic, false, invocation.frame().path());
    noteInside(open, send, sources, invocation);
    noteOnWaysWithBegin(producer, send, sources, invocation);
    invocation
        .state()
        .statuses(producer, InTransaction.class)
        .forEach(transaction -> noteSources(sources, transaction, invocation));
    if (open.isEmpty() && isPlain(producer)) {
      facts.addPlainSend(send);
      addAsForeign(topic, invocation);
    }
    recover(producer, invocation);
    AbstractValue future = results.send(producer, invocation);
    HeldRecords.sent(producer, invocation);
    callbacks.run(producer, state -> results.resultOf(future, state), invocation);
    invocation.arguments().stream()
        .skip(1)
        .forEach(callback -> runWhenFailed(callback, future, invocation));
    return future;
  }

  private void noteInside(
      List<InTransaction> open, Action.Send send, Set<Integer> sources, Invocation invocation) {
    for (InTransaction transaction : open) {
      transaction.scope().add(OpenTransactions.relativeTo(send, transaction));
      transaction.scope().addSendingLoops(invocation.frame().loops());
      TransactionClock.start(transaction.scope(), invocation.state());
      sources.forEach(
          consumer -> new PipelineJoining(facts).join(consumer, transaction, invocation));
    }
  }

  /** A flag, such as a mode, decides on the begin; nothing else decides on the send. */
  private void noteOnWaysWithBegin(
      int producer, Action.Send send, Set<Integer> sources, Invocation invocation) {
    List<Site> conditions = invocation.frame().conditions();
    Predicate<Typestate> begun =
        status ->
            status instanceof InTransaction open
                && open.scope().conditions().containsAll(conditions);
    Optional<State> part = invocation.state().part(producer, begun);
    if (part.isPresent()) {
      noteInside(
          OpenTransactions.of(producer, part.get()), send, sources, invocation.with(part.get()));
      invocation.state().joinWith(part.get());
    }
  }

  /** A transactional producer sends in transactions only, also where the begin depends on more. */
  private void noteSources(Set<Integer> sources, InTransaction transaction, Invocation invocation) {
    transaction.scope().addPossibleConsumers(sources);
    new ShareConsumers(facts).noteUses(ShareUse.Kind.RECORDS, sources, transaction, invocation);
  }

  /** Another producer sends inside of a transaction that it does not take part in. */
  private void addAsForeign(Value topic, Invocation invocation) {
    Action.Send foreign =
        new Action.Send(invocation.site(), topic, true, invocation.frame().path());
    OpenTransactions.around(invocation.state(), invocation.frame()).stream()
        .filter(transaction -> invocation.frame().loops().containsAll(transaction.loops()))
        .forEach(transaction ->
            transaction.scope().add(OpenTransactions.relativeTo(foreign, transaction)));
  }

  /** A handler that sends the record elsewhere in the same transaction has dealt with it. */
  private static void recover(int producer, Invocation send) {
    send.state()
        .changeStatuses(
            producer,
            status ->
                status instanceof InTransaction open && isInHandler(open, send)
                    ? open.recovered()
                    : status);
  }

  private static boolean isInHandler(InTransaction open, Invocation send) {
    Optional<Site> handler = open.caught().map(ProducerState.Caught::handler);
    return handler.isPresent()
        && (handler.get().contains(send.site())
            || send.frame().path().stream().anyMatch(step -> handler.get().contains(step.site())));
  }

  /** Runs a callback once more with an exception, for what it sends again then. */
  private void runWhenFailed(AbstractValue callback, AbstractValue future, Invocation invocation) {
    Optional<Site> code = invocation.state().creationOfCode(callback);
    Optional<State> failed =
        code.flatMap(site -> results.whenFailed(future, site, invocation.state()));
    if (failed.isPresent()) {
      AbstractValue exception =
          failed.get().reference(new LibraryObject(JavaType.library(EXCEPTION), code, Map.of()));
      invocation
          .with(failed.get())
          .run(callback, List.of(AbstractValue.opaque(), exception), Timing.ELSEWHERE);
    }
  }

  /** A producer that is seen to be created without an id is certainly not transactional. */
  private boolean isPlain(int producer) {
    return facts
        .client(producer)
        .filter(ClientFact::isComplete)
        .filter(fact -> fact.configs().stream().noneMatch(each -> each.mentions(TRANSACTIONAL_ID)))
        .isPresent();
  }
}
