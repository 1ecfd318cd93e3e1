server: postgresql
starter: jdbc
manager: ''
beans: |
  @Bean JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT);
given: |
  INSERT INTO wallets VALUES ('ann', 100)
imports: |
  javax.sql.DataSource
  org.springframework.context.ApplicationEventPublisher
  org.springframework.jdbc.core.JdbcTemplate
  org.springframework.jdbc.support.JdbcTransactionManager
  org.springframework.kafka.core.ProducerFactory
  org.springframework.kafka.transaction.KafkaTransactionManager
  org.springframework.transaction.event.TransactionPhase
  org.springframework.transaction.event.TransactionalEventListener
  org.springframework.transaction.support.TransactionSynchronization
  org.springframework.transaction.support.TransactionSynchronizationManager
  org.springframework.transaction.support.TransactionTemplate
fields:
  jdbc: JdbcTemplate
  publisher: ApplicationEventPublisher
  transactionManager: JdbcTransactionManager
retry: repeats
failOnUnchecked: true

idioms:
  callback-of-the-database:
    manager: transactionManager
    code: |
      TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
        @Override public void afterCommit() {
          jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        }
      });
  callback-in-template:
    code: |
      new TransactionTemplate(transactionManager).executeWithoutResult(status -> {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
          @Override public void afterCommit() {
            jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
          }
        });
      });
  callback-without-synchronization:
    retry: never-works
    throws: IllegalStateException
    code: |
      TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
        @Override public void afterCommit() {
          jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        }
      });
  at-once-without-synchronization:
    code: |
      Runnable credit = () -> jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      if (TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
          @Override public void afterCommit() {
            credit.run();
          }
        });
      } else {
        credit.run();
      }
  after-any-completion:
    beans: |
      @Bean KafkaTransactionManager<?, ?> kafkaTransactionManager(ProducerFactory<?, ?> factory) {
        KafkaTransactionManager<?, ?> manager = new KafkaTransactionManager<>(factory);
        manager.setTransactionSynchronization(KafkaTransactionManager.SYNCHRONIZATION_ON_ACTUAL_TRANSACTION);
        return manager;
      }
    code: |
      TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
        @Override public void afterCompletion(int status) {
          jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        }
      });
  event-of-the-database:
    manager: transactionManager
    types:
      Paid: |
        /** Is handled by {@link Ledger}. */
        public record Paid(String account, long amount) {}
      Ledger: |
        @Component
        public class Ledger {
          @Autowired JdbcTemplate jdbc;

          @TransactionalEventListener
          public void on(Paid event) {
            jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
          }
        }
    code: |
      publisher.publishEvent(new Paid(event.account(), event.amount()));
  event-with-fallback:
    types:
      Paid: |
        /** Is handled by {@link Ledger}. */
        public record Paid(String account, long amount) {}
      Ledger: |
        @Component
        public class Ledger {
          @Autowired JdbcTemplate jdbc;

          @TransactionalEventListener(fallbackExecution = true)
          public void on(Paid event) {
            jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
          }
        }
    code: |
      publisher.publishEvent(new Paid(event.account(), event.amount()));
  event-after-any-completion:
    beans: |
      @Bean KafkaTransactionManager<?, ?> kafkaTransactionManager(ProducerFactory<?, ?> factory) {
        KafkaTransactionManager<?, ?> manager = new KafkaTransactionManager<>(factory);
        manager.setTransactionSynchronization(KafkaTransactionManager.SYNCHRONIZATION_ON_ACTUAL_TRANSACTION);
        return manager;
      }
    types:
      Paid: |
        /** Is handled by {@link Ledger}. */
        public record Paid(String account, long amount) {}
      Ledger: |
        @Component
        public class Ledger {
          @Autowired JdbcTemplate jdbc;

          @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
          public void on(Paid event) {
            jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
          }
        }
    code: |
      publisher.publishEvent(new Paid(event.account(), event.amount()));
