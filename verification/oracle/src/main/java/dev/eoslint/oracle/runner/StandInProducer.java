package dev.eoslint.oracle.runner;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** What a {@code KafkaProducer} does, with faults. */
final class StandInProducer {

  private enum State {
    READY,
    OPEN,
    MUST_ABORT,
    COMMIT_TIMED_OUT
  }

  private final Life life;
  private final Broker.Writer writer;
  private final RetryLogs retries;
  private final Supplier<StandInConsumer> consumer;
  private final boolean transactional;
  private final Fault.Kind[] commitFailures;
  private State state = State.READY;
  private boolean aborting;

  /** Takes the ways in which a commit can fail, which are none without transactions. */
  StandInProducer(
      Life life,
      Broker broker,
      RetryLogs retries,
      Supplier<StandInConsumer> consumer,
      Fault.Kind... commitFailures) {
    this.life = life;
    this.retries = retries;
    this.consumer = consumer;
    this.transactional = commitFailures.length > 0;
    this.commitFailures = commitFailures.clone();
    this.writer = broker.writer(transactional);
    life.atDeath(() -> {
      abortOnBroker();
      writer.close();
    });
  }

  Producer<String, String> asProducer() {
    return Proxies.of(Producer.class, this::handle);
  }

  @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"}) // The interface has the types.
  private @Nullable Object handle(Method method, Object[] arguments) {
    switch (method.getName()) {
      case "send" -> {
        Callback callback = arguments.length == 2 ? (Callback) arguments[1] : (result, error) -> {};
        return send((ProducerRecord<String, String>) arguments[0], callback);
      }
      case "metrics" -> {
        return Map.of();
      }
      case "flush" -> flush();
      case "close" -> close();
      case "initTransactions" -> life.requireAlive();
      case "beginTransaction" -> {
        require(State.READY);
        writer.begin();
        state = State.OPEN;
      }
      case "sendOffsetsToTransaction" ->
          addOffsets(
              (Map<TopicPartition, OffsetAndMetadata>) arguments[0],
              (ConsumerGroupMetadata) arguments[1]);
      case "commitTransaction" -> commit();
      case "abortTransaction" -> abort();
      default -> throw Proxies.notModelled(method);
    }
    return null;
  }

  private Future<RecordMetadata> send(ProducerRecord<String, String> record, Callback callback) {
    require(transactional ? State.OPEN : State.READY);
    Fault.Kind kind =
        life.begin(
            "send " + record.key() + " to " + record.topic(),
            Fault.Kind.FAILS,
            Fault.Kind.FAILS_LATER,
            Fault.Kind.TAKES_EFFECT_AND_FAILS);
    if (kind == Fault.Kind.FAILS) {
      throw new KafkaException("The record was not accepted.");
    }
    Delivery<RecordMetadata> future = new Delivery<>(life);
    life.sendLater(() -> {
      if (kind != Fault.Kind.FAILS_LATER && !aborting) {
        writer.write(record.topic(), record.value());
        retries.offer(record);
      }
      RecordMetadata metadata =
          new RecordMetadata(new TopicPartition(record.topic(), 0), -1, 0, -1, 0, 0);
      if (aborting || (kind != Fault.Kind.NONE && kind != Fault.Kind.CRASH_AFTER)) {
        KafkaException failure = new TimeoutException("The record expired.");
        state = transactional ? State.MUST_ABORT : state;
        callback.onCompletion(metadata, failure);
        future.completeExceptionally(failure);
      } else {
        callback.onCompletion(metadata, null);
        future.complete(metadata);
      }
    });
    life.end(kind);
    return future;
  }

  private void flush() {
    life.deliverUntil(() -> false);
  }

  private void addOffsets(
      Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
    require(State.OPEN);
    Fault.Kind kind =
        life.begin("sendOffsetsToTransaction", Fault.Kind.FAILS, Fault.Kind.REBALANCE);
    state = State.MUST_ABORT;
    consumer.get().requireMembership(kind);
    if (kind == Fault.Kind.FAILS) {
      throw new KafkaException("The offsets were not added.");
    }
    state = State.OPEN;
    writer.addOffsets(offsets, group);
    life.end(kind);
  }

  private void commit() {
    flush();
    require(State.OPEN);
    Fault.Kind kind = life.begin("commitTransaction", commitFailures);
    if (kind == Fault.Kind.FAILS) {
      state = State.MUST_ABORT;
      throw new KafkaException("The transaction must be aborted.");
    }
    writer.end(true);
    if (kind == Fault.Kind.TAKES_EFFECT_AND_FAILS) {
      state = State.COMMIT_TIMED_OUT;
      throw new TimeoutException("The commit got no answer.");
    }
    state = State.READY;
    life.end(kind);
  }

  private void abort() {
    if (life.dead()) {
      return;
    }
    if (state != State.MUST_ABORT) {
      require(State.OPEN);
    }
    aborting = true;
    flush();
    aborting = false;
    abortOnBroker();
  }

  private void close() {
    if (!life.dead()) {
      flush();
      abortOnBroker();
    }
  }

  private void abortOnBroker() {
    if (state == State.OPEN || state == State.MUST_ABORT) {
      writer.end(false);
      state = State.READY;
    }
  }

  private void require(State wanted) {
    life.requireAlive();
    if (state == State.MUST_ABORT) {
      throw new KafkaException("The producer is in an error state.");
    }
    if (state != wanted) {
      throw new IllegalStateException("The producer is " + state + ", not " + wanted + ".");
    }
  }
}
