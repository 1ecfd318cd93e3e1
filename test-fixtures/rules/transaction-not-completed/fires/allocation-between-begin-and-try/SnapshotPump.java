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

public class SnapshotPump implements Runnable {
  private final Producer<String, String> out;
  private final BlockingQueue<String> pending = new LinkedBlockingQueue<>();
  private volatile boolean alive = true;

  public SnapshotPump(Properties settings) {
    out = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    out.initTransactions();
  }

  @Override
  public void run() {
    while (alive) {
      try {
        ship(pending.take());
      } catch (Exception e) {
        System.err.println("Giving up: " + e);
        alive = false;
      }
    }
  }

  private void ship(String snapshot) {
    out.beginTransaction(); // expect: transaction-not-completed (unproven)
    List<Future<RecordMetadata>> receipts = new ArrayList<>(pending.size());
    try {
      receipts.add(out.send(new ProducerRecord<>("snapshots", snapshot)));
      receipts.get(0).get(); // expect: redundant-flush-or-get-in-transaction (info)
      out.commitTransaction();
    } catch (ProducerFencedException e) {
      throw new IllegalStateException("Replaced by another instance", e);
    } catch (Exception e) {
      out.abortTransaction();
      throw new IllegalStateException(e);
    }
  }
}
