package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Receipts implements Sink {
  @Autowired KafkaSetup setup;

  public void open() {}

  public void put(String order) {
    KafkaTemplate<String, String> template = setup.make();
    template.executeInTransaction(operations -> operations.send("receipts", order));
  }
}
