import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.*;

public class ParcelLog {
  private final Producer<String, String> out;
  private final java.util.concurrent.atomic.AtomicReference<Exception> trouble = new java.util.concurrent.atomic.AtomicReference<>();

  public ParcelLog(Properties settings) {
    out = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    out.initTransactions();
    out.beginTransaction();
  }

  public void append(String parcel, String scan) {
    out.send(new ProducerRecord<>("scans", parcel, scan), (where, e) -> trouble.compareAndSet(null, e)); // expect: unchecked-send (info)
  }

  public void finish() throws java.io.IOException {
    seal();
    giveUpIfTroubled();
    out.close();
  }

  private void seal() {
    try {
      out.commitTransaction();
    } catch (Exception e) {
      trouble.compareAndSet(null, e);
    }
  }

  private void giveUpIfTroubled() throws java.io.IOException {
    if (trouble.get() != null) {
      Exception cause = trouble.get();
      if (canRollBack(cause)) {
        out.abortTransaction(); // expect: commit-timeout-then-abort (unproven), abort-on-fatal-error
      }
      out.close(Duration.ZERO);
      throw new java.io.IOException(cause);
    }
  }

  private boolean canRollBack(Throwable t) {
    boolean fatal = t instanceof ProducerFencedException
        || t instanceof InvalidProducerEpochException
        || t instanceof OutOfOrderSequenceException
        || t instanceof org.apache.kafka.common.errors.TimeoutException
        || t instanceof AuthorizationException;
    return !fatal;
  }
}
