package dev.eoslint.differential.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.differential.protocol.Scenario.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The stand-in answers each sequence of calls as the broker proof shows that a producer does. */
final class EnforcingProducerTest {
  private static final Map<String, String> SETTINGS = Map.of("transactional.id", "orders");

  @Test
  void answersAsARealProducer() throws InterruptedException {
    List<String> expected =
        Resources.text("producer-calls.txt").lines().filter(line -> !line.startsWith("#")).toList();
    List<String> played = new ArrayList<>();
    for (String line : expected) {
      Run.of(Scenario.of(Input.NOTHING, false), () -> played.add(play(line)));
    }

    assertThat(played).isNotEmpty().containsExactlyElementsOf(expected);
  }

  private static String play(String line) {
    EnforcingProducer<String, String> producer = new EnforcingProducer<>(SETTINGS);
    List<String> answers = new ArrayList<>();
    for (String call : line.replaceAll("!\\w+", "").split(" ", -1)) {
      try {
        make(call, producer);
        answers.add(call);
      } catch (RuntimeException thrown) {
        answers.add(call + "!" + thrown.getClass().getSimpleName());
      }
    }
    return String.join(" ", answers);
  }

  private static void make(String call, EnforcingProducer<String, String> producer) {
    switch (call) {
      case "init" -> producer.initTransactions();
      case "begin" -> producer.beginTransaction();
      case "send" -> assertThat(producer.send(new ProducerRecord<>("orders", "1"))).isDone();
      case "commit" -> producer.commitTransaction();
      case "abort" -> producer.abortTransaction();
      case "close" -> producer.close();
      case "twin" -> new EnforcingProducer<>(SETTINGS).initTransactions();
      case "failed-send" -> producer.prepare(Failure.ABORTABLE);
      case "commit-timeout" -> producer.prepare(Failure.TIMEOUT);
      default -> throw new AssertionError(call);
    }
  }
}
