package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.consumer.PipelineJoining;
import dev.eoslint.analyzer.dialect.kafka.producer.Callbacks;
import dev.eoslint.analyzer.dialect.kafka.producer.HeldRecords;
import dev.eoslint.analyzer.dialect.kafka.transaction.RedundantWaits;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.SendTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.OffsetRead;
import dev.eoslint.analyzer.model.RedundantWait;
import dev.eoslint.analyzer.model.RepeatedSend;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UncheckedSend;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The results of sends: who looks at them before a commit, which offsets are read from them, and
 * which records are sent again after a failure.
 *
 * <p>Source: {@code KafkaProducer.send}, whose future and callback are the only ones to learn of a
 * failure that the network or a broker causes.
 */
final class SendResults {

  private static final String FUTURE = "java.util.concurrent.Future";

  /** Attribute of a future: the id of the producer that sent. */
  private static final String PRODUCER = "producer";

  private static final String RECORD_METADATA = KafkaTypes.PRODUCERS + "RecordMetadata";
  private static final String TRANSACTIONAL_ID = "transactional.id";
  private static final String ACKS = "acks";
  private static final Set<String> OFFSET_READS = Set.of("offset", "hasOffset");
  private static final String EXECUTION_FAILED = "java.util.concurrent.ExecutionException";
  private static final String INTERRUPTED = "java.lang.InterruptedException";
  private static final String TOO_LATE = "java.util.concurrent.TimeoutException";

  private final FactCollector facts;
  private final RedundantWaits waits;
  private final Callbacks callbacks;
  private final Map<Integer, Sent> futures = new HashMap<>();
  private final Map<Integer, Sent> metadata = new HashMap<>();
  private int execution;

  SendResults(FactCollector facts, RedundantWaits waits) {
    this.facts = facts;
    this.waits = waits;
    this.callbacks = new Callbacks(facts);
  }

  /**
   * A record that was sent.
   *
   * @param call the call of {@code send}
   * @param producer the id of the producer
   * @param client the producer, if it is seen to be created and is certainly not transactional
   * @param record the id of the record, if it is one certain object
   */
  private record Sent(Site call, int producer, Optional<ClientFact> client, OptionalInt record) {}

  /** Returns the future that a send gives. */
  AbstractValue send(int producer, Invocation invocation) {
    forgetOtherExecutions();
    State state = invocation.state();
    Optional<ClientFact> plain = plainClient(producer, state);
    boolean inTransaction = !OpenTransactions.of(producer, state).isEmpty();
    if (!inTransaction) {
      noteForwarded(producer, invocation);
    }
    Site site = invocation.site();
    AbstractValue.Reference future =
        invocation.newObject(
            FUTURE, Map.of(PRODUCER, AbstractValue.known(String.valueOf(producer), site)));
    boolean onlyProducer = invocation.receivers().size() == 1;
    if (plain.isEmpty() && !inTransaction) {
      return onlyProducer ? future : AbstractValue.opaque();
    }
    OptionalInt record =
        invocation.argumentOrOpaque(0) instanceof AbstractValue.Reference one
            ? OptionalInt.of(one.id())
            : OptionalInt.empty();
    noteRepeated(record, sent -> sent.producer() == producer, site, state, invocation.frame());
    if (plain.isPresent()) {
      state.setStatus(future.id(), new SendTypestate.Pending());
    } else if (onlyProducer
        && invocation.arguments().stream().skip(1).allMatch(AbstractValue.Null.class::isInstance)) {
      state.setStatus(
          future.id(),
          new SendTypestate.Unchecked(site, producer, invocation.frame().path(), false));
    }
    futures.put(future.id(), new Sent(site, producer, plain, record));
    return future;
  }

  /** Notes a send that forwards polled records outside a transaction. */
  private void noteForwarded(int producer, Invocation send) {
    Optional<Site> creation = facts.client(producer).map(ClientFact::creation);
    for (int source : Sources.ofAll(send.arguments(), send.state())) {
      for (ConsumerTypestate.Polled poll : PipelineJoining.polls(source, send.state())) {
        if (poll.subscription() == ConsumerTypestate.Subscription.GROUP) {
          facts.see(
              new DeliveryDependency(
                  send.site(), creation, poll.site(), DeliveryDependency.Kind.CONSUMED_INPUT));
        }
      }
    }
  }

  /** Notes the sends of a transaction that is committed whose results nothing has taken. */
  void commit(int producer, Invocation commit) {
    State state = commit.state();
    for (int future : state.protocol().idsOf(SendTypestate.Unchecked.class)) {
      List<SendTypestate.Unchecked> results = state.statuses(future, SendTypestate.Unchecked.class);
      boolean unchecked =
          results.size() == state.statuses(future).size()
              && results.stream().allMatch(each -> each.producer() == producer && each.discarded());
      // A list of results may be gone through later.
      if (unchecked && !Sources.isHeld(future, state)) {
        results.forEach(
            each -> facts.see(new UncheckedSend(each.send(), commit.site(), each.path())));
        state.setStatus(future, new SendTypestate.Unseen());
      }
    }
  }

  /** Object ids mean nothing in another execution. */
  private void forgetOtherExecutions() {
    if (execution != facts.execution()) {
      execution = facts.execution();
      futures.clear();
      metadata.clear();
    }
  }

  private Optional<ClientFact> plainClient(int producer, State state) {
    boolean transactional =
        state.statuses(producer).stream()
            .anyMatch(status ->
                status instanceof InTransaction
                    || status instanceof ProducerTypestate.Ready
                    || status instanceof ProducerTypestate.Initialised
                    || status instanceof ProducerTypestate.Unanswered);
    return facts
        .client(producer)
        .filter(client -> !transactional && client.identities().isEmpty())
        .filter(client ->
            client.configs().stream().noneMatch(config -> config.mentions(TRANSACTIONAL_ID)));
  }

  /** Returns the state in which the callback of the send that gave {@code future} learns of it. */
  Optional<State> whenFailed(AbstractValue future, Site callback, State state) {
    if (!(future instanceof AbstractValue.Reference one) || !isPlain(one.id())) {
      return Optional.empty();
    }
    State failed = state.fork();
    failed.setStatus(one.id(), new SendTypestate.Failed(callback));
    return Optional.of(failed);
  }

  private boolean isPlain(int future) {
    Sent sent = futures.get(future);
    return sent != null && sent.client().isPresent();
  }

  /**
   * Returns the result that the callback of the send that gave {@code future} gets in {@code
   * state}: one that is followed only where the producer says how many answers it waits for.
   */
  AbstractValue resultOf(AbstractValue future, State state) {
    Optional<Sent> sent =
        future instanceof AbstractValue.Reference one
            ? Optional.ofNullable(futures.get(one.id())).filter(SendResults::choosesAnswers)
            : Optional.empty();
    if (sent.isEmpty()) {
      return AbstractValue.opaque();
    }
    int result =
        state.allocate(
            new LibraryObject(JavaType.library(RECORD_METADATA), Optional.empty(), Map.of()));
    metadata.put(result, sent.get());
    return new AbstractValue.Reference(result);
  }

  private static boolean choosesAnswers(Sent sent) {
    return sent.client()
        .filter(client -> client.configs().stream().anyMatch(config -> config.mentions(ACKS)))
        .isPresent();
  }

  /** Notes a call that reads the offset of a record. */
  private void noteOffsetRead(Invocation invocation) {
    forgetOtherExecutions();
    if (!invocation.isOn(RECORD_METADATA) || !OFFSET_READS.contains(invocation.method())) {
      return;
    }
    Site site = invocation.site();
    invocation.receivers().stream()
        .flatMap(result -> Stream.ofNullable(metadata.get(result)))
        .filter(SendResults::choosesAnswers)
        .flatMap(sent -> sent.client().stream())
        .forEach(client ->
            facts.see(OffsetRead.class, model -> new OffsetRead(model.producer(client), site)));
  }

  Optional<AbstractValue> call(Invocation invocation) {
    noteOffsetRead(invocation);
    if (!invocation.method().equals("get")) {
      return Optional.empty();
    }
    State state = invocation.state();
    Optional<String> producer =
        invocation
            .receiverAs(LibraryObject.class)
            .filter(object -> object.type().is(FUTURE))
            .flatMap(object -> object.attribute(PRODUCER))
            .flatMap(AbstractValue::text);
    if (producer.isPresent()) {
      callbacks.noteWaiting(Integer.parseInt(producer.get()), invocation);
      invocation.receivers().forEach(id -> state.changeStatuses(id, Typestate::afterUnseenUse));
    }
    Optional<Integer> future = futureOf(invocation);
    if (future.isEmpty()) {
      return producer.map(any -> AbstractValue.opaque());
    }
    Sent sent = Objects.requireNonNull(futures.get(future.get()));
    state.setStatus(future.get(), new SendTypestate.Written());
    HeldRecords.waitedFor(sent.producer(), state);
    AbstractValue.Reference result = invocation.newObject(RECORD_METADATA, Map.of());
    metadata.put(result.id(), sent);
    return Optional.of(result);
  }

  /** Returns how a call on the future of a send can fail. */
  Optional<List<Failure>> failures(Invocation invocation) {
    Optional<Integer> future = futureOf(invocation);
    if (future.isEmpty()) {
      return Optional.empty();
    } else if (!invocation.method().equals("get")) {
      return Optional.of(List.of(Failure.of(Failure.UNCHECKED)));
    } else if (!isPlain(future.get())) {
      return Optional.of(failuresInTransaction(invocation));
    }
    List<String> exceptions =
        invocation.arguments().isEmpty()
            ? List.of(EXECUTION_FAILED, INTERRUPTED)
            : List.of(EXECUTION_FAILED, INTERRUPTED, TOO_LATE);
    Typestate failed = new SendTypestate.Failed(invocation.site());
    return Optional.of(
        exceptions.stream()
            .map(exception -> new Failure(exception, status -> Optional.of(failed)))
            .toList());
  }

  /** An interrupt is left out: it usually means a shutdown, which ends the transaction anyway. */
  private static List<Failure> failuresInTransaction(Invocation get) {
    List<String> exceptions =
        get.arguments().isEmpty()
            ? List.of(Failure.UNCHECKED, EXECUTION_FAILED)
            : List.of(Failure.UNCHECKED, EXECUTION_FAILED, TOO_LATE);
    return exceptions.stream()
        .map(exception -> new Failure(exception, status -> Optional.of(status.afterUnseenUse())))
        .toList();
  }

  private Optional<Integer> futureOf(Invocation invocation) {
    return invocation.isOn(FUTURE)
        ? invocation.receivers().stream().filter(futures::containsKey).findFirst()
        : Optional.empty();
  }

  /** Notes that {@code result}, which the call at {@code call} gave, is dropped. */
  void dropped(AbstractValue result, Site call, State state, Frame frame) {

    for (int object : result.references()) {

      Sent sent = metadata.get(object);
      if (sent != null && sent.client().isEmpty()) {
        waits.waits(sent.producer(), RedundantWait.Kind.RESULT_OF_SEND, call, state, frame);
      }
    }
  }

  /** Notes that a method that sent a record is called again with it after the send failed. */
  void calledAgain(
      MethodSymbol method, List<AbstractValue> arguments, Site call, State state, Frame frame) {
    for (AbstractValue argument : arguments) {
      if (argument instanceof AbstractValue.Reference record) {
        Site code = method.declaration().site();
        noteRepeated(
            OptionalInt.of(record.id()), sent -> code.contains(sent.call()), call, state, frame);
      }
    }
  }

  /**
   * Notes that {@code again} repeats the {@code earlier} sends of a record that certainly failed.
   */
  private void noteRepeated(
      OptionalInt record, Predicate<Sent> earlier, Site again, State state, Frame frame) {
    List<CallStep> path = frame.path();
    for (Map.Entry<Integer, Sent> future : futures.entrySet()) {
      Sent sent = future.getValue();
      if (record.isPresent()
          && sent.record().equals(record)
          && sent.client().isPresent()
          && earlier.test(sent)) {
        certainFailure(future.getKey(), state)
            .ifPresent(shown ->
                facts.see(
                    RepeatedSend.class,
                    model ->
                        new RepeatedSend(
                            again, sent.call(), shown, model.producer(sent.client().get()), path)));
      }
    }
  }

  /** Returns what showed the failure of a send, if it has failed on every path. */
  private static Optional<Site> certainFailure(int future, State state) {
    List<SendTypestate.Failed> failed = state.statuses(future, SendTypestate.Failed.class);
    return failed.size() == state.statuses(future).size()
        ? failed.stream().map(SendTypestate.Failed::shown).min(Comparator.naturalOrder())
        : Optional.empty();
  }
}
