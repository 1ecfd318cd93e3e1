package example;

import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;

class Shelving {
  void start(JdbcTemplate jdbc) {
    ReceiverOptions<String, String> options =
        ReceiverOptions.create(Map.of("group.id", "shelving"));
    KafkaReceiver.create(options.subscription(List.of("returns")))
        .receive()
        .doOnNext(
            book -> {
              try {
                jdbc.update("update book set lent = false where id = ?", book.key());
              } catch (RuntimeException e) {
                e.printStackTrace();
              }
              book.receiverOffset().acknowledge();
            })
        .subscribe();
  }
}
