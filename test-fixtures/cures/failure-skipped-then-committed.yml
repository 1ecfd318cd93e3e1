- name: declares an after-rollback processor
  fixture: ../../unmet-guarantee/fires/call-of-an-unknown-library
  advice: 'Declare a DefaultAfterRollbackProcessor<Object, Object> bean'
  edits:
    - file: src/main/java/example/billing/Recovery.java
      new: |
        package example.billing;

        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.kafka.listener.AfterRollbackProcessor;
        import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
        import org.springframework.util.backoff.FixedBackOff;

        @Configuration
        class Recovery {
          @Bean
          AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<String, String> template) {
            return new DefaultAfterRollbackProcessor<>(
                new DeadLetterPublishingRecoverer(template), new FixedBackOff(5_000, 12), template, true);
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

        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.kafka.listener.AfterRollbackProcessor;
        import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
        import org.springframework.util.backoff.FixedBackOff;

        @Configuration
        class Recovery {
          @Bean
          AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<String, String> template) {
            return new DefaultAfterRollbackProcessor<>(
                new DeadLetterPublishingRecoverer(template), new FixedBackOff(5_000, 12), template, true);
          }
        }
    - {file: Recovery.java, old: '<Object, Object>', new: '<String, String>'}
