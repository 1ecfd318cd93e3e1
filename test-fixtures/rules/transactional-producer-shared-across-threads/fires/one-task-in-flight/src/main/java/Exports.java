import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Exports {

  private final ExecutorService pool = Executors.newFixedThreadPool(2);
  private final Producer<String, String> producer;

  public Exports(Map<String, Object> config) {
    producer = new KafkaProducer<>(config);
    producer.initTransactions();
  }

  public void run() throws Exception {
    Future<?> last = CompletableFuture.completedFuture(null);
    while (true) {
      if (last.isDone()) {
        last.get();
        last = pool.submit(() -> export());
      }
      Thread.sleep(1000);
    }
  }

  private void export() {
    producer.beginTransaction(); // expect: transactional-producer-shared-across-threads (unproven)
    producer.send(new ProducerRecord<>("exports", "due"));
    producer.commitTransaction();
  }
}
