package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.util.concurrent.ListenableFutureCallback;

/** The offset can be committed before the callback flags the row, so a crash loses the send. */
@Service
class Returns {
  @Autowired JdbcTemplate jdbc;
  @Autowired KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(String id) {
    kafka // expect: unchecked-send
        .send("loans-closed", id)
        .addCallback(
            new ListenableFutureCallback<Object>() {
              @Override
              public void onSuccess(Object result) {}

              @Override
              public void onFailure(Throwable failure) {
                jdbc.update("UPDATE loans SET resend = TRUE WHERE id = ?", id);
              }
            });
  }
}
