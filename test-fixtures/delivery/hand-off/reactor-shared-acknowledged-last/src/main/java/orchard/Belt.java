package orchard;

import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;

public class Belt {
  private final Flux<reactor.kafka.receiver.ReceiverRecord<String, String>> apples =
      KafkaReceiver.create(ReceiverOptions.<String, String>create(Map.of("bootstrap.servers", "kafka:9092", "group.id", "press")).subscription(List.of("apples")))
          .receive()
          .publish()
          .refCount();

  public Flux<reactor.kafka.receiver.ReceiverRecord<String, String>> apples() {
    return apples;
  }
}
