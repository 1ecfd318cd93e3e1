package orchard;

import java.util.List;
import java.util.Map;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;

public class Belt {
  private final Flux<String> apples =
      KafkaReceiver.create(ReceiverOptions.<String, String>create(Map.of("bootstrap.servers", "kafka:9092", "group.id", "press")).subscription(List.of("apples")))
          .receiveAutoAck()
          .concatMap(poll -> poll)
          .map(apple -> apple.value())
          .flatMap(apple -> WebClient.create().get().uri("http://grades/" + apple).retrieve().bodyToMono(String.class))
          .publish()
          .autoConnect();

  public Flux<String> apples() {
    return apples;
  }
}
