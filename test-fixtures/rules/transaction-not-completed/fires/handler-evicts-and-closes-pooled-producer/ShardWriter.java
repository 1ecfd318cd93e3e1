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

public class ShardWriter {
  private final Slots<Producer<String, String>> slots = new Slots<>();
  private final Properties settings;

  public ShardWriter(Properties settings) {
    this.settings = settings;
  }

  public void open(int shard) {
    Properties own = new Properties();
    own.putAll(settings);
    own.put("transactional.id", "shard-" + shard);
    Producer<String, String> fresh = new KafkaProducer<>(own, new StringSerializer(), new StringSerializer());
    fresh.initTransactions();
    slots.fill(shard, fresh);
  }

  public boolean store(int shard, List<String> rows) {
    try {
      write(slots.at(shard), shard, rows);
      return true;
    } catch (Exception e) {
      slots.discard(shard);
      return false;
    }
  }

  private void write(Producer<String, String> target, int shard, List<String> rows) {
    target.beginTransaction(); // expect: transaction-not-completed (unproven)
    for (String row : rows) {
      target.send(new ProducerRecord<>("rows", shard, null, row));
    }
    target.commitTransaction();
  }
}
