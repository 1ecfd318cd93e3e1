package dev.eoslint.oracle.generator;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** Prints a class with its imports and indentation. */
final class JavaFile {

  private static final String KNOWN_TYPES =
      """
      com.acme.model Booking BookingRepository OutboxEvent OutboxEventRepository ProcessedEvent
      com.acme.model ProcessedEventRepository Receipt ReceiptRepository Wallet WalletRepository
      jakarta.persistence Entity GeneratedValue GenerationType Id Table
      java.io IOException
      java.net URI
      java.net.http HttpClient HttpRequest HttpResponse
      java.sql Connection PreparedStatement ResultSet SQLIntegrityConstraintViolationException
      java.time Duration
      java.util ArrayList Collection HashMap HashSet List Map Properties Set UUID
      java.util.concurrent ExecutorService Executors Future
      java.util.concurrent.atomic AtomicReference
      java.util Optional
      java.util.concurrent CompletableFuture
      java.util.concurrent.atomic AtomicLong
      javax.sql DataSource
      org.apache.kafka.clients.consumer ConsumerConfig ConsumerRebalanceListener ConsumerRecord
      org.apache.kafka.clients.consumer ConsumerRecords KafkaConsumer OffsetAndMetadata
      org.apache.kafka.clients.producer KafkaProducer ProducerConfig ProducerRecord RecordMetadata
      org.apache.kafka.common TopicPartition
      org.apache.kafka.common.errors AuthorizationException InvalidProducerEpochException
      org.apache.kafka.common.errors OutOfOrderSequenceException ProducerFencedException
      org.apache.kafka.common.errors TimeoutException
      org.apache.kafka.common.serialization StringDeserializer StringSerializer
      org.slf4j Logger LoggerFactory
      org.springframework.beans.factory.annotation Qualifier
      org.springframework.boot SpringApplication
      org.springframework.boot.autoconfigure SpringBootApplication
      org.springframework.context.annotation Bean Configuration Primary
      org.springframework.context ApplicationEventPublisher
      org.springframework.dao DataAccessException DataIntegrityViolationException DuplicateKeyException
      org.springframework.data.jpa.repository JpaRepository Modifying Query
      org.springframework.jdbc.core JdbcTemplate
      org.springframework.jdbc.support JdbcTransactionManager
      org.springframework.kafka.annotation DltHandler KafkaListener RetryableTopic
      org.springframework.kafka.core KafkaTemplate
      org.springframework.kafka.listener AfterRollbackProcessor BatchListenerFailedException
      org.springframework.kafka.listener CommonContainerStoppingErrorHandler CommonErrorHandler
      org.springframework.kafka.listener CommonLoggingErrorHandler ConsumerRecordRecoverer
      org.springframework.kafka.listener DeadLetterPublishingRecoverer DefaultAfterRollbackProcessor
      org.springframework.kafka.listener DefaultErrorHandler KafkaListenerErrorHandler
      org.springframework.kafka.retrytopic DltStrategy
      org.springframework.kafka.support Acknowledgment ExponentialBackOffWithMaxRetries
      org.springframework.stereotype Component Service
      org.springframework.transaction.annotation Propagation Transactional
      org.springframework.scheduling.annotation EnableScheduling Scheduled
      org.springframework.transaction.event TransactionPhase TransactionalEventListener
      org.springframework.transaction.support TransactionSynchronization TransactionTemplate
      org.springframework.transaction.support TransactionSynchronizationManager
      org.springframework.util.backoff FixedBackOff
      org.springframework.web.client RestClient RestClientException
      """;

  private JavaFile() {}

  /** Drops the empty lines that absent parts leave. A line {@code ~} is a wanted empty line. */
  static String print(String packageName, String declaration) {
    StringBuilder text = new StringBuilder("package " + packageName + ";\n\n");
    Set<String> words = new HashSet<>(Arrays.asList(declaration.split("\\W+")));
    Set<String> imports = new TreeSet<>();
    for (String line : KNOWN_TYPES.lines().toList()) {
      String[] names = line.split(" ");
      Arrays.stream(names)
          .filter(name -> words.contains(name) && !names[0].equals(packageName))
          .forEach(name -> imports.add("import " + names[0] + "." + name + ";\n"));
    }
    imports.forEach(text::append);
    text.append(imports.isEmpty() ? "" : "\n");
    int depth = 0;
    for (String line : declaration.lines().map(String::strip).toList()) {
      if (line.equals("~")) {
        text.append('\n');
      } else if (!line.isEmpty()) {
        depth -= line.startsWith("}") ? 1 : 0;
        text.append("  ".repeat(line.startsWith(".") ? depth + 2 : depth));
        text.append(line).append('\n');
        depth += line.endsWith("{") ? 1 : 0;
      }
    }
    return text.toString();
  }
}
