- name: rethrows in Quarkus
  fixture: quarkus-catch
  advice: 'Let the exception abort'
  edits:
    - {file: Bookings.java, old: '"Booking failed");', new: '"Booking failed"); throw e;'}

- name: replaces the error handler
  fixture: error-handler-recovers
  advice: 'Replace the error handler'
  edits:
    - file: src/main/java/example/library/Setup.java
      new: |
        package example.library;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
        import org.springframework.util.backoff.FixedBackOff;
        @Configuration
        class Setup {
          @Bean
          DefaultAfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<Object, Object> template) {
            return new DefaultAfterRollbackProcessor<>(new DeadLetterPublishingRecoverer(template), new FixedBackOff(1000, 3));
          }
        }

- name: keeps the error handler beside the processor
  fixture: error-handler-recovers
  advice: 'Replace the error handler'
  stays: true
  edits:
    - file: src/main/java/example/library/Rollbacks.java
      new: |
        package example.library;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
        import org.springframework.util.backoff.FixedBackOff;
        @Configuration
        class Rollbacks {
          @Bean
          DefaultAfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<Object, Object> template) {
            return new DefaultAfterRollbackProcessor<>(new DeadLetterPublishingRecoverer(template), new FixedBackOff(1000, 3));
          }
        }

- name: replaces the retry topics
  fixture: retry-topics
  advice: 'Replace the retry topics'
  edits:
    - {file: Returns.java, old: '@RetryableTopic', new: ''}
    - file: src/main/java/example/library/Setup.java
      new: |
        package example.library;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
        import org.springframework.util.backoff.FixedBackOff;
        @Configuration
        class Setup {
          @Bean
          DefaultAfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<Object, Object> template) {
            return new DefaultAfterRollbackProcessor<>(new DeadLetterPublishingRecoverer(template), new FixedBackOff(1000, 3));
          }
        }

- name: rethrows to a processor
  fixture: listener-logs
  advice: 'rethrow to a DefaultAfterRollbackProcessor<Object, Object> bean'
  edits:
    - {file: Returns.java, old: 'failed", e);', new: 'failed", e); throw e;'}
    - file: src/main/java/example/library/Setup.java
      new: |
        package example.library;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
        import org.springframework.util.backoff.FixedBackOff;
        @Configuration
        class Setup {
          @Bean
          DefaultAfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<Object, Object> template) {
            return new DefaultAfterRollbackProcessor<>(new DeadLetterPublishingRecoverer(template), new FixedBackOff(1000, 3));
          }
        }

- name: adds a processor without rethrowing
  fixture: listener-logs
  advice: 'rethrow to a DefaultAfterRollbackProcessor<Object, Object> bean'
  stays: true
  edits:
    - file: src/main/java/example/library/Setup.java
      new: |
        package example.library;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
        import org.springframework.util.backoff.FixedBackOff;
        @Configuration
        class Setup {
          @Bean
          DefaultAfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<Object, Object> template) {
            return new DefaultAfterRollbackProcessor<>(new DeadLetterPublishingRecoverer(template), new FixedBackOff(1000, 3));
          }
        }

- name: rethrows
  fixture: catch-in-lambda
  advice: 'rethrow so that'
  edits:
    - {file: TrapCounts.java, old: '// Some traps are broken.', new: 'throw ignored;'}

- name: sends a dead letter
  fixture: catch-in-lambda
  advice: 'rethrow so that'
  edits:
    - file: TrapCounts.java
      old: '// Some traps are broken.'
      new: 'producer.send(new ProducerRecord<>("trap-counts.DLT", trap, null));'

- name: logs the failure
  fixture: catch-in-lambda
  advice: 'rethrow so that'
  stays: true
  edits:
    - {file: TrapCounts.java, old: '// Some traps are broken.', new: 'ignored.printStackTrace();'}
