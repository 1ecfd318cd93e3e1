import org.apache.kafka.clients.producer.Producer;

class Tickets extends Desk {
  void sell(Producer<String, String> producer, String ticket) {
    producer.beginTransaction();
    producer.send(settle(ticket)); // expect: external-effect-in-transaction (info)
    producer.commitTransaction();
  }
}
