package dev.eoslint.proofs.beans;

import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.ConsumerAwareRecordRecoverer;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

/** The processor that eoslint advises, with a shorter back-off. */
@Configuration
public class DeadLettersAfterRollback {
  @Bean
  AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<?, ?> kafka) {
    var deadLetters = new DeadLetterPublishingRecoverer(kafka);
    ConsumerAwareRecordRecoverer recoverer =
        (failed, consumer, cause) ->
            kafka.executeInTransaction(tx -> {
              deadLetters.accept(failed, consumer, cause);
              var partition = new TopicPartition(failed.topic(), failed.partition());
              var offsets = Map.of(partition, new OffsetAndMetadata(failed.offset() + 1));
              tx.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
              return null;
            });
    return new DefaultAfterRollbackProcessor<>(recoverer, new FixedBackOff(0L, 1L));
  }
}
