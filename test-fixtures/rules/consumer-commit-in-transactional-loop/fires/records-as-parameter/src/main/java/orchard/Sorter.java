package orchard;

import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;

public class Sorter {
  public void sort(ConsumerRecords<String, String> picks, Consumer<String, String> reader, Producer<String, String> writer) {
    writer.beginTransaction();
    for (ConsumerRecord<String, String> pick : picks) {
      writer.send(new ProducerRecord<>("crates", pick.value()));
    }
    writer.commitTransaction();
    reader.commitSync(); // expect: consumer-commit-in-transactional-loop (error)
  }
}
