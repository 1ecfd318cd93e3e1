package example;

import java.util.function.Consumer;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

public class Topics {
  private final ConsumerFactory<String, String> consumers;

  public Topics(ConsumerFactory<String, String> consumers) {
    this.consumers = consumers;
  }

  public void subscribe(String topic, Consumer<String> action) {
    ContainerProperties properties = new ContainerProperties(topic);
    properties.setMessageListener(
        (MessageListener<String, String>) record -> action.accept(record.value()));
    new KafkaMessageListenerContainer<>(consumers, properties).start();
  }
}
