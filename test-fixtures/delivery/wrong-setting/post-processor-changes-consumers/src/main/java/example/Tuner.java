package example;

import java.util.Map;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.stereotype.Component;

@Component
public class Tuner implements BeanPostProcessor {
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof DefaultKafkaConsumerFactory<?, ?> factory) {
      factory.updateConfigs(Map.of("enable.auto.commit", true));
    }
    return bean;
  }
}
