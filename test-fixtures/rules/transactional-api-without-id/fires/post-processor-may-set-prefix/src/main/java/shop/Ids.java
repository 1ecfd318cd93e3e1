package shop;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.stereotype.Component;

@Component
public class Ids implements BeanPostProcessor {
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof DefaultKafkaProducerFactory<?, ?> f) {
      f.setTransactionIdPrefix("shop-" + System.getenv("POD_NAME") + "-");
    }
    return bean;
  }
}
