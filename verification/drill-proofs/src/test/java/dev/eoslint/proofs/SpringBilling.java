package dev.eoslint.proofs;

import dev.eoslint.proofs.Billing.Mistake;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/**
 * {@link Billing} on Spring Boot. It skips failures by leaving Spring's error handling as it is.
 */
@ImportAutoConfiguration(KafkaAutoConfiguration.class)
final class SpringBilling {
  private final KafkaTemplate<String, String> kafka;
  private final PaymentClient payments;

  SpringBilling(KafkaTemplate<String, String> kafka, PaymentClient payments) {
    this.kafka = kafka;
    this.payments = payments;
  }

  @KafkaListener(groupId = "billing", topics = "orders")
  void bill(ConsumerRecord<String, String> order) {
    if (!order.value().equals("ping")) {
      kafka.send("invoices", order.key(), order.value()).join();
      payments.charge(order.value());
    }
  }

  static ConfigurableApplicationContext start(Billing billing, String idPrefix) {
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(SpringBilling.class, PaymentClient.class)
            .initializers(context -> context.getBeanFactory().registerSingleton("billing", billing))
            .registerShutdownHook(false)
            .properties(
                "spring.main.banner-mode=off",
                "logging.level.root=off",
                "spring.kafka.bootstrap-servers=" + billing.broker(),
                "spring.kafka.consumer.isolation-level=" + billing.isolationLevel(),
                "spring.kafka.consumer.enable-auto-commit="
                    + (billing.mistake() == Mistake.AUTO_COMMITS),
                "spring.kafka.consumer.heartbeat-interval=100ms",
                "spring.kafka.consumer.properties.session.timeout.ms=20000",
                "spring.kafka.consumer.fetch-max-wait=50ms",
                "spring.kafka.producer.properties.interceptor.classes=dev.eoslint.drills.FencingInterceptor");
    if (billing.transactional()) {
      application.properties("spring.kafka.producer.transaction-id-prefix=" + idPrefix);
    }
    if (billing.mistake() != Mistake.SKIPS_FAILURES) {
      application.sources(billing.transactional() ? RetryTransactions.class : Retry.class);
    }
    return application.run();
  }

  static final class Retry {
    @Bean
    DefaultErrorHandler errorHandler() {
      return new DefaultErrorHandler(new FixedBackOff(0, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
  }

  static final class RetryTransactions {
    @Bean
    DefaultAfterRollbackProcessor<Object, Object> afterRollback() {
      return new DefaultAfterRollbackProcessor<>(
          new FixedBackOff(0, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
  }
}
