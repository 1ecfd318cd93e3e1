- name: declares an after-rollback processor
  fixture: ../../unmet-guarantee/fires/call-of-an-unknown-library
  advice: 'Declare a DefaultAfterRollbackProcessor<Object, Object> bean'
  edits:
    - file: src/main/java/example/billing/Recovery.java
      new: |
        package example.billing;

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

        @Configuration
        class Recovery {
          @Bean
          AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<String, String> template) {
            var deadLetters = new DeadLetterPublishingRecoverer(template);
            ConsumerAwareRecordRecoverer recoverer = (failed, consumer, cause) ->
                template.executeInTransaction(tx -> {
                  deadLetters.accept(failed, consumer, cause);
                  var partition = new TopicPartition(failed.topic(), failed.partition());
                  var offsets = Map.of(partition, new OffsetAndMetadata(failed.offset() + 1));
                  tx.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                  return null;
                });
            return new DefaultAfterRollbackProcessor<>(recoverer, new FixedBackOff(5_000, 12));
          }
        }

- name: declares it with types that Boot ignores
  fixture: ../../unmet-guarantee/fires/call-of-an-unknown-library
  advice: 'Declare a DefaultAfterRollbackProcessor<Object, Object> bean'
  stays: true
  edits:
    - file: src/main/java/example/billing/Recovery.java
      new: |
        package example.billing;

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

        @Configuration
        class Recovery {
          @Bean
          AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<String, String> template) {
            var deadLetters = new DeadLetterPublishingRecoverer(template);
            ConsumerAwareRecordRecoverer recoverer = (failed, consumer, cause) ->
                template.executeInTransaction(tx -> {
                  deadLetters.accept(failed, consumer, cause);
                  var partition = new TopicPartition(failed.topic(), failed.partition());
                  var offsets = Map.of(partition, new OffsetAndMetadata(failed.offset() + 1));
                  tx.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                  return null;
                });
            return new DefaultAfterRollbackProcessor<>(recoverer, new FixedBackOff(5_000, 12));
          }
        }
    - {file: Recovery.java, old: '<Object, Object>', new: '<String, String>'}
