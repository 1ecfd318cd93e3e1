package example.library;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.stereotype.Component;

@Component
class Failures implements CommonErrorHandler {
  @Override
  // expect: failure-skipped-then-committed
  public boolean handleOne(
      Exception e,
      ConsumerRecord<?, ?> failed,
      Consumer<?, ?> consumer,
      MessageListenerContainer container) {
    e.printStackTrace();
    return true;
  }
}
