package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;

/** Spring for Apache Kafka, with and without Spring Boot. */
public final class SpringDialect implements Dialect {
  @Override
  public Triggers triggers() {
    return new Triggers(
        /* configuration= */ List.of(),
        /* source= */ List.of(
            "org.springframework.kafka",
            "DefaultKafkaProducerFactory",
            "DefaultKafkaConsumerFactory",
            "DefaultErrorHandler",
            "DefaultAfterRollbackProcessor",
            "KafkaOperations",
            "kafkaTemplate.",
            "KafkaTemplate",
            "KafkaListener",
            "KafkaTransactionManager"),
        /* clients= */ List.of(
            "KafkaTemplate",
            "RoutingKafkaTemplate",
            "KafkaOperations",
            "KafkaListener",
            "KafkaTransactionManager",
            "ProducerFactory",
            "ConsumerFactory",
            "DefaultKafkaProducerFactory",
            "DefaultKafkaConsumerFactory",
            "ConcurrentKafkaListenerContainerFactory",
            "KafkaStreamsConfiguration",
            "StreamsBuilderFactoryBean"),
        /* hints= */ List.of(
            "Bean",
            "Transactional",
            "TransactionTemplate",
            "TransactionalEventListener",
            "Scheduled",
            "getContainerProperties"));
  }

  @Override
  public boolean launches(SourceTree module) {
    return !module.javaFilesContaining("SpringBootApplication").isEmpty();
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new SpringApplication(module);
  }
}
