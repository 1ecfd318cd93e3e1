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

public class Forwarder implements AutoCloseable {
  private final Producer<String, String> out;
  private final Properties input;
  private final Thread worker = new Thread(this::work);

  Forwarder(Properties input, Properties output) {
    this.input = input;
    out = new KafkaProducer<>(output, new StringSerializer(), new StringSerializer());
    out.initTransactions();
    worker.start();
  }

  private void work() {
    try (Consumer<String, String> in = new KafkaConsumer<>(input, new StringDeserializer(), new StringDeserializer())) {
      in.subscribe(List.of("tickets"));
      while (!Thread.currentThread().isInterrupted()) {
        for (ConsumerRecord<String, String> ticket : in.poll(Duration.ofMillis(300))) {
          forward(ticket, in.groupMetadata());
        }
      }
    } catch (Exception e) {
      System.err.println("Worker ends: " + e);
    }
  }

  private void forward(ConsumerRecord<String, String> ticket, ConsumerGroupMetadata group) {
    out.beginTransaction(); // expect: transaction-not-completed (unproven)
    out.send(new ProducerRecord<>("archive", ticket.key(), ticket.value()));
    out.sendOffsetsToTransaction(
        Map.of(new TopicPartition(ticket.topic(), ticket.partition()), new OffsetAndMetadata(ticket.offset() + 1)), group);
    out.commitTransaction();
  }

  @Override
  public void close() throws InterruptedException {
    worker.join();
    out.close();
  }

  public static void main(String[] args) throws Exception {
    Properties input = new Properties();
    input.put("bootstrap.servers", args[0]);
    input.put("group.id", "archiver");
    input.put("enable.auto.commit", "false");
    input.put("isolation.level", "read_committed");
    Properties output = new Properties();
    output.put("bootstrap.servers", args[0]);
    output.put("transactional.id", "archiver-" + System.getenv("HOSTNAME"));
    try (Forwarder forwarder = new Forwarder(input, output)) {
      System.out.println("Running");
    }
  }
}
