package dev.eoslint.oracle.generator;

/** A method with {@code @KafkaListener}, and its application. */
final class Listener {

  private final Draft draft;
  private final Dice dice;
  private final boolean batch;
  private final String ackMode;
  private final ErrorHandling errors;

  Listener(Draft draft) {
    this.draft = draft;
    this.dice = draft.dice;
    this.batch = dice.maybe(30, "batch-listener");
    this.ackMode =
        draft.transactional
            ? "batch"
            : dice.pick(
                "batch",
                "batch",
                "batch",
                batch ? "manual_immediate" : "record",
                "manual",
                "manual_immediate");
    this.errors = new ErrorHandling(draft, batch);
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
    Code body = batch ? ofBatch(scope, unit, manual) : ofRecord(scope, unit, manual);
    if (!manual && dice.slips("listener-swallows")) {
      body = Wrappers.caught(body, "log.error(\"Failed\", e);").withChecked(false);
    }
    listener.method(
        Code.of(
            "$\n$\npublic void on($$)$ {\n$\n}",
            errors.configure(listener),
            annotated ? Transactions.annotation(body, dice) : "",
            batch ? "List<" + draft.input.type + "> batch" : draft.input.parameter(),
            manual ? ", Acknowledgment ack" : "",
            body.throwsClause(),
            body));
  }

  private Code ofRecord(Scope scope, Unit unit, boolean manual) {
    Code work = work(manual ? scope : scope.exitingBy("return;"));
    return manual ? acknowledged(work, unit) : unit.around(work, Code.NONE, dice);
  }

  private Code work(Scope scope) {
    return errors.around(new Work(draft).compose(scope), scope);
  }

  private Code ofBatch(Scope scope, Unit unit, boolean manual) {
    Scope each = scope.exitingBy(dice.slips("return-for-continue") ? "return;" : "continue;");
    String indexed = "for (int i = 0; i < batch.size(); i++) {\n$ = batch.get(i);\n$\n}";
    String parameter = draft.input.parameter();
    if (ackMode.equals("manual_immediate") && dice.maybe(50, "partial-ack")) {
      Code work = work(each);
      Code ack = Code.of("ack.acknowledge(i);");
      boolean early = dice.slips("partial-ack-first");
      Code step =
          early ? ack.then(unit.around(work, Code.NONE, dice)) : unit.around(work, ack, dice);
      return Code.of(indexed, parameter, step);
    }
    // The index commits the records before it, whose writes the method's transaction undoes.
    if (dice.chance(50)
        && (!scope.is(Scope.Within.DATABASE_TRANSACTION) || dice.slips("index-in-transaction"))) {
      Code step = unit.around(work(each), Code.NONE, dice);
      String failure = "throw new BatchListenerFailedException(\"Failed\", e, " + index() + ");";
      Code loop = Code.of(indexed, parameter, Wrappers.caught(step, failure).withChecked(false));
      return manual ? acknowledged(loop, new Unit()) : loop;
    }
    Code loop = Code.of("for ($ : batch) {\n$\n}", parameter, work(each));
    return manual ? acknowledged(loop, unit) : unit.around(loop, Code.NONE, dice);
  }

  private String index() {
    boolean byRecord = draft.input == Input.RECORD && dice.chance(50);
    String careful = dice.pick(byRecord ? "failed-record" : "failed-index");
    return switch (dice.slipOr(careful, "next-index", "last-index", "first-index")) {
      case "failed-record" -> draft.input.variable;
      case "next-index" -> "i + 1";
      case "last-index" -> "batch.size() - 1";
      case "first-index" -> "0";
      default -> "i";
    };
  }

  private Code acknowledged(Code work, Unit unit) {
    Code ack = Code.of("ack.acknowledge();");
    String careful = dice.pick("ack-last", "ack-last", "nack");
    return switch (dice.slipOr(careful, "ack-first", "ack-in-finally", "catch-without-ack")) {
      case "ack-last" -> unit.around(work, ack, dice);
      case "nack" ->
          Wrappers.caught(
                  unit.around(work, ack, dice),
                  "ack.nack(" + (batch ? "0, " : "") + "Duration.ZERO);")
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
    String listener =
        (batch ? "      type: batch\n" : "")
            + (ackMode.equals("batch") ? "" : "      ack-mode: " + ackMode + "\n");
    String producer =
        (draft.transactional ? "      transaction-id-prefix: billing-${HOSTNAME}-\n" : "")
            + (draft.input == Input.PAYMENT && errors.republishes()
                ? "      value-serializer: org.springframework.kafka.support.serializer.JsonSerializer\n"
                : "");
    return Code.of(
            """
            spring:
              kafka:
                bootstrap-servers: kafka:9092
                consumer:
                  group-id: billing
                  auto-offset-reset: earliest
                  isolation-level: read_committed
            $$$\
            """,
            draft.input == Input.PAYMENT ? Code.of(json, packageName) : "",
            listener.isEmpty() ? "" : "    listener:\n" + listener,
            producer.isEmpty() ? "" : "    producer:\n" + producer)
        .text();
  }

  String application() {
    String client =
        """
        ~
        @Bean
        RestClient rest(RestClient.Builder builder) {
        return builder.baseUrl("http://billing.example").build();
        }\
        """;
    // Spring Boot adds a manager for Kafka, and @Transactional is to mean the database.
    String manager =
        """
        ~
        @Bean
        @Primary
        JdbcTransactionManager transactionManager(DataSource dataSource) {
        return new JdbcTransactionManager(dataSource);
        }\
        """;
    return Code.of(
            """
            @SpringBootApplication
            public class App {
            public static void main(String[] args) {
            SpringApplication.run(App.class, args);
            }
            $
            $
            }\
            """,
            draft.uses("charges") ? client : "",
            draft.transactional ? manager : "")
        .text();
  }
}
