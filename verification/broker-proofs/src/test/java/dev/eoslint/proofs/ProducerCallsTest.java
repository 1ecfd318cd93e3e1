package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A real producer answers as the one on which the differential test runs its programs. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class ProducerCallsTest {
  private static final String TOPIC = "producer-calls";
  private static final String ABOVE_MAX_REQUEST_SIZE = "x".repeat(2_000_000);

  @Test
  void eachSequenceGetsTheListedExceptions(Broker broker) throws IOException {
    broker.createTopic(TOPIC);
    // The first initialization waits until the broker has created its transaction log.
    initializeAnother(broker, TOPIC);
    List<String> expected =
        Files.readAllLines(Repository.producerCalls()).stream()
            .filter(line -> !line.startsWith("#"))
            .toList();
    List<String> played = new ArrayList<>();
    for (String line : expected) {
      played.add(play(line, broker, TOPIC + played.size()));
    }

    assertThat(played).isNotEmpty().containsExactlyElementsOf(expected);
  }

  private static String play(String line, Broker broker, String id) {
    List<String> answers = new ArrayList<>();
    try (Producer<String, String> producer =
        producer(broker.line().bootstrapServers(), id, Duration.ofSeconds(5))) {
      for (String call : line.replaceAll("!\\w+", "").split(" ", -1)) {
        try {
          make(call, producer, broker, id);
          answers.add(call);
        } catch (RuntimeException thrown) {
          answers.add(call + "!" + thrown.getClass().getSimpleName());
        }
      }
    }
    return String.join(" ", answers);
  }

  private static void make(
      String call, Producer<String, String> producer, Broker broker, String id) {
    switch (call) {
      case "init" -> producer.initTransactions();
      case "begin" -> producer.beginTransaction();
      case "send" -> send(producer, "1");
      case "commit" -> producer.commitTransaction();
      case "abort" -> producer.abortTransaction();
      case "close" -> producer.close();
      case "twin" -> initializeAnother(broker, id);
      case "failed-send" -> send(producer, ABOVE_MAX_REQUEST_SIZE);
      case "commit-timeout" -> {
        broker.line().holdAnswers();
        try {
          assertThatExceptionOfType(TimeoutException.class).isThrownBy(producer::commitTransaction);
        } finally {
          broker.line().releaseAnswers();
        }
      }
      default -> throw new AssertionError(call);
    }
  }

  /** Waits for the response, so that the next call does not race with it. */
  private static void send(Producer<String, String> producer, String value) {
    producer.send(new ProducerRecord<>(TOPIC, value));
    producer.flush();
  }

  private static void initializeAnother(Broker broker, String id) {
    try (Producer<String, String> other =
        producer(broker.bootstrapServers(), id, Duration.ofMinutes(1))) {
      other.initTransactions();
    }
  }

  private static Producer<String, String> producer(String servers, String id, Duration patience) {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers",
            servers,
            "transactional.id",
            id,
            "max.block.ms",
            patience.toMillis()),
        new StringSerializer(),
        new StringSerializer());
  }
}
