package orchard;

import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import reactor.core.publisher.Mono;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderOptions;
import reactor.kafka.sender.SenderRecord;

public class Press {
  private final KafkaSender<String, String> sender = KafkaSender.create(SenderOptions.<String, String>create(Map.of("bootstrap.servers", "kafka:9092")));

  public void start(Belt belt) {
    belt.apples().concatMap(apple -> sender.send(Mono.just(SenderRecord.create(new ProducerRecord<String, String>("juice", apple), 1)))).subscribe();
  }
}
