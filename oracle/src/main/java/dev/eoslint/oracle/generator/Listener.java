package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Event;

/** A method with {@code @KafkaListener}, and its application. */
final class Listener {

  private final Draft draft;
  private final Dice dice;
  private final String ackMode;

  Listener(Draft draft) {
    this.draft = draft;
    this.dice = draft.dice;
    this.ackMode =
        draft.transactional
            ? "batch"
            : dice.pick("batch", "batch", "batch", "record", "manual", "manual_immediate");
  }

  void compose() {
    ClassDraft listener = draft.newClass("Listener", "@Component");
    boolean manual = ackMode.startsWith("manual");
    // An acknowledgment in the method precedes the commit of the method's transaction.
    boolean annotated = dice.chance(25) && (!manual || dice.slips("ack-in-transaction"));
    Unit unit = new Unit();
    Scope scope = Scope.of(listener, unit);
    if (annotated) {
      dice.pick("transactional-listener");
      scope = scope.in(Scope.Within.DATABASE_TRANSACTION);
    }
    Code work = new Work(draft).compose(manual ? scope : scope.exitingBy("return;"));
    Code body = manual ? acknowledged(work, unit) : unit.around(work, Code.NONE, dice);
    if (!manual && dice.slips("listener-swallows")) {
      body = Wrappers.caught(body, "log.error(\"Failed\", e);").withChecked(false);
    }
    listener.method(
        Code.of(
            "@KafkaListener(topics = \"$\")\n$\npublic void on($$)$ {\n$\n}",
            Event.TOPIC,
            annotated ? Transactions.annotation(body, dice) : "",
            draft.input.parameter(),
            manual ? ", Acknowledgment ack" : "",
            body.throwsClause(),
            body));
  }

  private Code acknowledged(Code work, Unit unit) {
    Code ack = Code.of("ack.acknowledge();");
    String careful = dice.pick("ack-last", "ack-last", "nack");
    return switch (dice.slipOr(careful, "ack-first", "ack-in-finally", "catch-without-ack")) {
      case "ack-last" -> unit.around(work, ack, dice);
      case "nack" ->
          Wrappers.caught(unit.around(work, ack, dice), "ack.nack(Duration.ZERO);")
              .withChecked(false);
      case "ack-first" -> ack.then(unit.around(work, Code.NONE, dice));
      case "ack-in-finally" ->
          Code.of("try {\n$\n} finally {\n$\n}", unit.around(work, Code.NONE, dice), ack);
      default ->
          Wrappers.caught(unit.around(work, ack, dice), "log.error(\"Not acknowledged\", e);")
              .withChecked(false);
    };
  }

  String settings(String packageName) {
    String json =
        """
              value-deserializer: org.springframework.kafka.support.serializer.JsonDeserializer
              properties:
                spring.json.value.default.type: $.Payment
        """;
    return Code.of(
            """
            spring:
              kafka:
                bootstrap-servers: kafka:9092
                consumer:
                  group-id: billing
                  auto-offset-reset: earliest
                  isolation-level: read_committed
            $$$""",
            draft.input == Input.PAYMENT ? Code.of(json, packageName) : "",
            ackMode.equals("batch") ? "" : "    listener:\n      ack-mode: " + ackMode + "\n",
            draft.transactional
                ? "    producer:\n      transaction-id-prefix: billing-${HOSTNAME}-\n"
                : "")
        .text();
  }

  String application() {
    String client =
        """
        ~
        @Bean
        RestClient rest(RestClient.Builder builder) {
        return builder.baseUrl("http://billing.example").build();
        }""";
    // Spring Boot adds a manager for Kafka, and @Transactional is to mean the database.
    String manager =
        """
        ~
        @Bean
        @Primary
        JdbcTransactionManager transactionManager(DataSource dataSource) {
        return new JdbcTransactionManager(dataSource);
        }""";
    return Code.of(
            """
            @SpringBootApplication
            public class App {
            public static void main(String[] args) {
            SpringApplication.run(App.class, args);
            }
            $
            $
            }""",
            draft.uses("charges") ? client : "",
            draft.transactional ? manager : "")
        .text();
  }
}
