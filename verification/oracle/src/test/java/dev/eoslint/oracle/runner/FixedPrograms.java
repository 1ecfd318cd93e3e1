package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import java.util.List;
import java.util.Map;

/** Programs that are written out, with one sink each. */
final class FixedPrograms {

  private static final String IMPORTS =
      """
      import java.time.*;
      import java.util.*;
      import org.apache.kafka.clients.consumer.*;
      import org.apache.kafka.clients.producer.*;
      import org.apache.kafka.common.*;
      import org.springframework.context.annotation.*;
      import org.springframework.jdbc.core.*;
      import org.springframework.kafka.annotation.*;
      import org.springframework.kafka.core.*;
      import org.springframework.kafka.listener.*;
      import org.springframework.transaction.annotation.*;
      """;

  private FixedPrograms() {}

  /** Returns a loop that does this with each poll. In it, {@code SEND} sends a record. */
  static Program loop(String id, boolean transactional, String body) {
    String worker =
        """
        public class Worker {
          private final KafkaConsumer<String, String> consumer;
          private final KafkaProducer<String, String> producer;
          public Worker() {
            consumer = new KafkaConsumer<>(Map.of("enable.auto.commit", "false"));
            producer = new KafkaProducer<>(Map.of(SETTINGS));
          }
          public void run() throws Exception {
            consumer.subscribe(List.of("payments"));
            while (true) {
              var records = consumer.poll(Duration.ZERO);
              BODY
            }
          }
        }\
        """
            .replace("SETTINGS", transactional ? "\"transactional.id\", \"relay\"" : "")
            .replace("BODY", body)
            .replace("SEND", "producer.send(new ProducerRecord<>(\"out\", r.key(), r.value()))");
    Sink.Kind kind = transactional ? Sink.Kind.TRANSACTIONAL_TOPIC : Sink.Kind.TOPIC;
    return new Program(
        id,
        transactional ? Family.TRANSACTIONAL_LOOP : Family.LOOP,
        List.of(),
        List.of(new Sink("out", kind, Sink.Share.ALL)),
        Map.of(Program.pathOf(id, "Worker"), source(id, worker)));
  }

  /** Returns a listener that calls its own {@code apply}, which marks and then increments. */
  static Program inbox(String id, String onListener, String onApply) {
    String listener =
        """
        public class Listener {
          private final JdbcTemplate jdbc;
          public Listener(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
          }
          @KafkaListener(topics = "payments") ON_LISTENER
          public void on(ConsumerRecord<String, String> r) {
            apply(r.key(), Long.parseLong(r.value()));
          }
          ON_APPLY
          public void apply(String id, long amount) {
            if (jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", id) == 1) {
              jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, id);
            }
          }
        }\
        """
            .replace("ON_LISTENER", onListener)
            .replace("ON_APPLY", onApply);
    String schema =
        """
        CREATE TABLE inbox (id VARCHAR(9) PRIMARY KEY);
        CREATE TABLE accounts (id VARCHAR(9) PRIMARY KEY, balance BIGINT);
        """;
    return new Program(
        id,
        Family.LISTENER,
        List.of(),
        List.of(new Sink("accounts", Sink.Kind.BALANCES, Sink.Share.ALL)),
        Map.of(
            Program.pathOf(id, "Listener"),
            source(id, listener),
            Program.SCHEMA,
            schema,
            Program.SETTINGS,
            ""));
  }

  /** Returns a listener that sends and waits, with the handler that these statements return. */
  static Program relay(String id, String onListener, String handler) {
    String listener =
        """
        public class Listener {
          private final KafkaTemplate<String, String> kafka;
          public Listener(KafkaTemplate<String, String> kafka) {
            this.kafka = kafka;
          }
          @KafkaListener(topics = "payments") ON_LISTENER
          public void on(ConsumerRecord<String, String> r) {
            kafka.send("out", r.key(), r.value()).join();
          }
        }\
        """
            .replace("ON_LISTENER", onListener);
    String configuration =
        """
        public class KafkaConfig {
          @Bean
          public CommonErrorHandler handler(KafkaTemplate<String, String> kafka) {
            var recoverer = new DeadLetterPublishingRecoverer(kafka);
            HANDLER
          }
        }\
        """
            .replace("HANDLER", handler);
    return new Program(
        id,
        Family.LISTENER,
        List.of(),
        List.of(new Sink("out", Sink.Kind.TOPIC, Sink.Share.ALL)),
        Map.of(
            Program.pathOf(id, "Listener"),
            source(id, listener),
            Program.pathOf(id, "KafkaConfig"),
            source(id, configuration),
            Program.SETTINGS,
            ""));
  }

  private static String source(String id, String declaration) {
    return "package " + Program.packageOf(id) + ";\n" + IMPORTS + declaration;
  }
}
