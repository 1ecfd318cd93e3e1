package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.util.concurrent.ListenableFutureCallback;

@Service
class Returns {
  @Autowired KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(String id) {
    // expect: unchecked-send
    kafka
        .send("loans-closed", id)
        .addCallback(
            new ListenableFutureCallback<Object>() {
              @Override
              public void onSuccess(Object result) {}

              @Override
              public void onFailure(Throwable failure) {
                failure.printStackTrace();
              }
            });
  }
}
