package orchard;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Pallet {
  private KafkaProducer<String, String> writer;
  private boolean ready;
  private final java.util.concurrent.atomic.AtomicBoolean open = new java.util.concurrent.atomic.AtomicBoolean();

  public void load(String crate) {
    prepare();
    writer.send(new ProducerRecord<>("crates", crate));
  }

  public void seal() {
    prepare();
    writer.commitTransaction();
    open.set(false);
  }

  public void discard() {
    writer.close();
    writer = null;
    ready = false;
    open.set(false);
  }

  private void prepare() {
    if (writer == null) {
      writer = Clients.writer();
    }
    if (!ready) {
      writer.initTransactions();
      ready = true;
    }
    if (!open.get()) {
      writer.beginTransaction();
      open.set(true);
    }
  }
}
