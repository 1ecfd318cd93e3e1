package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.util.concurrent.ListenableFutureCallback;

/** The offset can be committed before the callback fills the outbox, so a crash loses the send. */
@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Returns(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    kafka // expect: unchecked-send
        .send("loans-closed", id)
        .addCallback(
            new ListenableFutureCallback<Object>() {
              @Override
              public void onSuccess(Object result) {}

              @Override
              public void onFailure(Throwable e) {
                jdbc.update("INSERT INTO outbox (id) VALUES (?) ON CONFLICT DO NOTHING", id);
              }
            });
  }
}
