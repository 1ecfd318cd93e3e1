package dev.eoslint.differential.protocol;

import dev.eoslint.differential.protocol.Violation.Kind;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;

/**
 * Stands in for a transactional {@code KafkaProducer}: it refuses the calls that a real one
 * refuses, and tells the run about each.
 *
 * <p>{@code MockProducer} only supplies the other methods. It accepts a send outside a transaction,
 * and knows no ids, timeouts or error states. {@code producer-calls.txt} lists the behavior that
 * this class shares with a producer on a real broker.
 */
public final class EnforcingProducer<K, V> extends MockProducer<K, V> {
  private enum State {
    NEW,
    READY,
    OPEN,
    ABORTABLE,
    COMMIT_TIMED_OUT
  }

  private final Run run = Run.current();
  private final String id;
  private State state = State.NEW;
  private boolean closed;
  private boolean outage;
  private boolean applicationFailed;
  private boolean fencedByTwin;
  private boolean sentWithOldEpoch;

  /** The error with which the broker will answer the next commit or abort, or null. */
  private KafkaException refusal;

  /** Whether the program has been given that error. */
  private boolean fatal;

  private Throwable begin;
  private Thread owner;

  public EnforcingProducer(Map<?, ?> settings) {
    id = (String) settings.get(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
    run.add(this);
  }

  @Override
  public void initTransactions() {
    synchronized (run) {
      requireUsable(Kind.CALL_AFTER_FATAL_ERROR);
      if (state != State.NEW) {
        refuse(Kind.INITIALIZED_AGAIN);
        return;
      }
      if (run.failureAt(Failure.TIMEOUT).isPresent()) {
        throw new TimeoutException("The initialization timed out");
      }
      for (EnforcingProducer<?, ?> other : run.producers()) {
        if (other.state != State.NEW && other.id.equals(id)) {
          other.fence();
        }
      }
      state = State.READY;
    }
  }

  @Override
  public void beginTransaction() {
    synchronized (run) {
      requireUsable(Kind.CALL_AFTER_FATAL_ERROR);
      requireNoPendingCommit();
      requireInitialized();
      if (isOpen()) {
        run.observe(Kind.LEFT_OPEN, begin);
        refuse(Kind.OUT_OF_ORDER);
      }
      // The Javadoc of beginTransaction() allows it to report the fencing at once.
      if (run.failureAt(Failure.FENCED).isPresent()) {
        prepare(Failure.FENCED);
        requireNoRefusal();
      }
      state = State.OPEN;
      applicationFailed = false;
      begin = new Throwable();
      owner = Thread.currentThread();
    }
    run.tasks().holdOnce();
  }

  @Override
  public synchronized Future<RecordMetadata> send(ProducerRecord<K, V> record) {
    return send(record, null);
  }

  @Override
  public synchronized Future<RecordMetadata> send(ProducerRecord<K, V> record, Callback callback) {
    synchronized (run) {
      try {
        requireUsable(Kind.CALL_AFTER_FATAL_ERROR);
      } catch (ApiException error) {
        // KafkaProducer.doSend hands an ApiException to the future, and throws the others.
        return CompletableFuture.failedFuture(error);
      }
      requireNoPendingCommit();
      requireTransaction(Kind.SEND_OUTSIDE);
      run.failureAt(Failure.ABORTABLE, Failure.FENCED, Failure.UNAUTHORIZED)
          .ifPresent(this::prepare);
      if (refusal instanceof TransactionalIdAuthorizationException) {
        // An earlier send has been refused meanwhile.
        fatal = true;
        throw new KafkaException(refusal);
      }
      if (state == State.ABORTABLE) {
        throw abortableError();
      }
      sentWithOldEpoch = refusal != null;
      return CompletableFuture.completedFuture(null);
    }
  }

  @Override
  public void commitTransaction() {
    synchronized (run) {
      requireUsable(Kind.CALL_AFTER_FATAL_ERROR);
      if (state != State.COMMIT_TIMED_OUT) {
        requireTransaction(Kind.OUT_OF_ORDER);
        if (state == State.ABORTABLE || applicationFailed) {
          run.observe(Kind.COMMIT_AFTER_FAILURE, new Throwable());
        }
        if (sentWithOldEpoch) {
          // The broker has refused the records. Only the abort tells of the fencing.
          throw new InvalidProducerEpochException("Produced with an old epoch");
        }
        run.failureAt(
                Failure.ABORTABLE,
                Failure.FENCED,
                Failure.UNAUTHORIZED,
                Failure.TIMEOUT,
                Failure.OUTAGE)
            .ifPresent(this::prepare);
        if (state == State.ABORTABLE) {
          throw abortableError();
        }
        if (state == State.COMMIT_TIMED_OUT) {
          throw new TimeoutException("The commit timed out");
        }
      } else if (outage) {
        throw new TimeoutException("The commit timed out again");
      }
      end();
    }
  }

  @Override
  public void abortTransaction() {
    synchronized (run) {
      requireUsable(Kind.ABORT_AFTER_FATAL_ERROR);
      requireNoPendingCommit();
      requireTransaction(Kind.OUT_OF_ORDER);
      run.failureAt(Failure.FENCED).ifPresent(this::prepare);
      end();
    }
  }

  @Override
  public void close() {
    synchronized (run) {
      if (!run.isDisturbed()) {
        noteExit();
      }
      closed = true;
    }
  }

  String id() {
    return id;
  }

  void noteApplicationFailure() {
    applicationFailed = true;
  }

  void noteExit() {
    if (isOpen() && !closed && refusal == null) {
      run.observe(Kind.LEFT_OPEN, begin);
    }
  }

  /** Lets {@code failure} happen, so that the next calls meet it. */
  void prepare(Failure failure) {
    switch (failure) {
      case ABORTABLE -> {
        if (!isOpen()) {
          // A lenient run has let the call through. Its failure must not open a transaction.
          throw abortableError();
        }
        state = State.ABORTABLE;
      }
      case FENCED -> refusal = new ProducerFencedException("A newer producer has the id " + id);
      case UNAUTHORIZED -> refusal = new TransactionalIdAuthorizationException(id);
      case TIMEOUT -> state = State.COMMIT_TIMED_OUT;
      case OUTAGE -> {
        state = State.COMMIT_TIMED_OUT;
        outage = true;
      }
      case APPLICATION -> noteApplicationFailure();
    }
  }

  private void fence() {
    if (!closed && refusal == null) {
      run.observe(Kind.OPEN_TWIN, new Throwable());
    }
    fencedByTwin = true;
    prepare(Failure.FENCED);
  }

  private void end() {
    requireNoRefusal();
    state = State.READY;
  }

  private void requireNoRefusal() {
    if (refusal != null) {
      fatal = true;
      throw refusal;
    }
  }

  private boolean isOpen() {
    return state == State.OPEN || state == State.ABORTABLE;
  }

  private void requireUsable(Kind afterFatalError) {
    if (Tasks.isHeld(owner)) {
      run.observe(Kind.OVERLAP, new Throwable());
    }
    if (fatal) {
      run.observe(afterFatalError, new Throwable());
    }
    if (closed) {
      run.observe(Kind.CALL_AFTER_CLOSE, new Throwable());
      throw new IllegalStateException("The producer is closed");
    }
    if (fencedByTwin) {
      run.observe(Kind.FENCED_BY_TWIN, new Throwable());
    }
    if (fatal) {
      throw refusal instanceof ProducerFencedException ? refusal : new KafkaException(refusal);
    }
  }

  private void requireNoPendingCommit() {
    if (state == State.COMMIT_TIMED_OUT) {
      refuse(Kind.CALL_AFTER_TIMEOUT);
      // Only a lenient run gets here.
      state = State.OPEN;
    }
  }

  private void requireInitialized() {
    if (state == State.NEW) {
      refuse(Kind.NOT_INITIALIZED);
    }
  }

  private void requireTransaction(Kind otherwise) {
    if (!isOpen()) {
      if (state == State.NEW) {
        run.observe(Kind.NOT_INITIALIZED, new Throwable());
      }
      refuse(otherwise);
    }
  }

  private void refuse(Kind kind) {
    RuntimeException illegal = new IllegalStateException(kind + " in the state " + state);
    run.observe(kind, illegal);
    if (!run.scenario().lenient()) {
      throw state == State.ABORTABLE && kind == Kind.OUT_OF_ORDER ? abortableError() : illegal;
    }
  }

  private static KafkaException abortableError() {
    return new KafkaException(
        "Cannot execute transactional method because we are in an error state");
  }
}
