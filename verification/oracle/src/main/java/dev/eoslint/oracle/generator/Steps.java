package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Sink;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The steps that have a sink: sends, requests and writes. */
final class Steps {

  private static final String LOGGING =
      "(result, error) -> {\nif (error != null) {\nlog.error(\"Send failed\", error);\n}\n}";

  private final Draft draft;
  private final Dice dice;
  private final Input input;
  private final Transactions transactions;

  Steps(Draft draft, Transactions transactions) {
    this.draft = draft;
    this.dice = draft.dice;
    this.input = draft.input;
    this.transactions = transactions;
  }

  Code send(Scope scope) {
    Sink.Kind kind = draft.transactional ? Sink.Kind.TRANSACTIONAL_TOPIC : Sink.Kind.TOPIC;
    String arguments =
        "\"" + draft.sink("invoices", kind, scope) + "\", " + input.id + ", " + input.text;
    if (draft.spring()) {
      scope.owner().inject("KafkaTemplate<String, String>", "kafka");
      return templateSend(arguments);
    }
    Clients.producer(scope.owner(), draft.transactional);
    String record = "new ProducerRecord<>(" + arguments + ")";
    if (draft.transactional) {
      return dice.pick("tx-send", "tx-send", "tx-send-with-callback").endsWith("callback")
          ? Code.of("producer.send($, $);", record, LOGGING)
          : Code.of("producer.send($);", record);
    }
    if (scope.unit().isPresent() && dice.chance(65)) {
      return deferredSend(scope, scope.unit().get(), record);
    }
    return switch (dice.slipOr(
        dice.pick("send-get"), "send-ignored", "callback-logs", "flush-only")) {
      case "send-get" -> Code.of("producer.send($).get();", record).withChecked(true);
      case "callback-logs" -> Code.of("producer.send($, $);", record, LOGGING);
      case "flush-only" -> Code.of("producer.send($);\nproducer.flush();", record);
      default -> Code.of("producer.send($);", record);
    };
  }

  private Code templateSend(String arguments) {
    String style =
        draft.transactional
            ? dice.slipOr(dice.pick("tx-send", "tx-send", "send-join"), "execute-in-transaction")
            : dice.slipOr(
                dice.pick("send-get", "send-join"), "send-ignored", "callback-logs", "flush-only");
    return switch (style) {
      case "send-get" -> Code.of("kafka.send($).get();", arguments).withChecked(true);
      case "send-join" -> Code.of("kafka.send($).join();", arguments);
      case "callback-logs" -> Code.of("kafka.send($).whenComplete($);", arguments, LOGGING);
      case "flush-only" -> Code.of("kafka.send($);\nkafka.flush();", arguments);
      case "execute-in-transaction" ->
          Code.of("kafka.executeInTransaction(operations -> operations.send($));", arguments);
      default -> Code.of("kafka.send($);", arguments);
    };
  }

  private Code deferredSend(Scope scope, Unit unit, String record) {
    if (dice.maybe(50, "sends-awaited")) {
      String sends = draft.fresh("sends");
      unit.declare(Code.of("List<Future<RecordMetadata>> $ = new ArrayList<>();", sends));
      unit.finish(
          dice.slips("last-send-awaited")
              ? Code.of("if (!$.isEmpty()) {\n$.get($.size() - 1).get();\n}", sends, sends, sends)
              : Code.of("for (Future<RecordMetadata> send : $) {\nsend.get();\n}", sends));
      return Code.of("$.add(producer.send($));", sends, record);
    }
    String error = draft.fresh("sendError");
    if (dice.maybe(50, "error-flag-in-field")) {
      scope.owner().create("AtomicReference<Exception>", error, "new AtomicReference<>()");
    } else {
      unit.declare(Code.of("AtomicReference<Exception> $ = new AtomicReference<>();", error));
    }
    // Clearing the flag keeps a loop that survives the failure from failing for ever.
    String failure = draft.fresh("sendFailure");
    Code check =
        Code.of(
            "Exception $ = $.getAndSet(null);\nif ($ != null) {\nthrow $;\n}",
            failure,
            error,
            failure,
            failure);
    Code flush = Code.of("producer.flush();");
    unit.finish(
        switch (dice.slipOr(dice.pick("error-flag"), "flag-without-flush", "flag-before-flush")) {
          case "error-flag" -> flush.then(check);
          case "flag-before-flush" -> check.then(flush);
          default -> check;
        });
    return Code.of(
        "producer.send($, (metadata, error) -> {\nif (error != null) {\n$.set(error);\n}\n});",
        record,
        error);
  }

  Code request(Scope scope) {
    String path = draft.sink("charges", Sink.Kind.SERVICE, scope);
    Code header =
        dice.slipOr(dice.pick("http-with-key"), "http-without-key").equals("http-with-key")
            ? Code.of(".header(\"Idempotency-Key\", $)", input.key(dice))
            : Code.NONE;
    if (draft.spring()) {
      scope.owner().inject("RestClient", "rest");
      return Code.of(
          "rest.post()\n.uri(\"/$\")\n$\n.body($)\n.retrieve()\n.toBodilessEntity();",
          path,
          header,
          input.text);
    }
    scope.owner().create("HttpClient", "http", "HttpClient.newHttpClient()");
    String request = draft.fresh("request");
    String response = draft.fresh("response");
    Code build =
        Code.of(
            """
            HttpRequest $ = HttpRequest.newBuilder(URI.create("http://billing.example/$"))
            $
            .POST(HttpRequest.BodyPublishers.ofString($))
            .build();\
            """,
            request,
            path,
            header,
            input.text);
    String arguments = request + ", HttpResponse.BodyHandlers.discarding()";
    String checked = "HttpResponse<Void> $ = http.send($);\nif ($.statusCode() >= 300) {\n$\n}";
    String status = "\"Status \" + " + response + ".statusCode()";
    Code call =
        switch (dice.slip("status-ignored", "status-logged", "request-not-awaited")) {
          case "status-ignored" -> Code.of("http.send($);", arguments);
          case "request-not-awaited" -> Code.of("http.sendAsync($);", arguments);
          case "status-logged" ->
              Code.of(checked, response, arguments, response, "log.error(" + status + ");");
          default ->
              Code.of(
                  checked, response, arguments, response, "throw new IOException(" + status + ");");
        };
    return build.then(call).withChecked(true);
  }

  Code write(Scope scope) {
    String careful =
        scope.is(Scope.Within.INBOX)
            ? dice.pick("increment", "increment", "append", "select-then-set", "upsert")
            : dice.pick("upsert", "upsert", "insert-if-absent", "set");
    String style =
        scope.is(Scope.Within.INBOX)
            ? careful
            : dice.slipOr(careful, "increment", "append", "select-then-set");
    return transactions.perhapsApart(scope, place -> write(style, place));
  }

  private Code write(String style, Scope scope) {
    Optional<Code> saved = draft.jpa ? new JpaWrites(draft).write(style, scope) : Optional.empty();
    return saved.orElseGet(() -> statement(style, scope));
  }

  private Code statement(String style, Scope scope) {
    Code read = Code.NONE;
    Sql sql;
    if (Set.of("increment", "select-then-set", "set").contains(style)) {
      String table = draft.sink("accounts", Sink.Kind.BALANCES, scope);
      draft.table(table, "id VARCHAR(100) PRIMARY KEY, balance BIGINT");
      String value = input.amount;
      if (style.equals("select-then-set")) {
        String balance = draft.fresh("balance");
        String select = "SELECT balance FROM " + table + " WHERE id = ?";
        read = new Sql(draft, select, List.of(input.id)).number(scope, balance);
        value = balance + " + " + value;
      }
      String sum = style.equals("increment") ? "balance + ?" : "?";
      String update = "UPDATE " + table + " SET balance = " + sum + " WHERE id = ?";
      sql = new Sql(draft, update, List.of(value, input.id));
    } else {
      boolean keyed = !style.equals("append");
      String table = draft.sink(keyed ? "orders" : "ledger", Sink.Kind.ROWS, scope);
      draft.table(table, "id VARCHAR(100)" + (keyed ? " PRIMARY KEY" : "") + ", amount BIGINT");
      String conflict =
          switch (style) {
            case "upsert" -> " ON CONFLICT (id) DO UPDATE SET amount = EXCLUDED.amount";
            case "insert-if-absent" -> " ON CONFLICT DO NOTHING";
            default -> "";
          };
      String insert = "INSERT INTO " + table + " (id, amount) VALUES (?, ?)" + conflict;
      sql = new Sql(draft, insert, List.of(input.id, input.amount));
    }
    boolean batch = !draft.spring() && scope.unit().isPresent() && dice.maybe(35, "jdbc-batch");
    return read.then(batch ? sql.batched(scope, scope.unit().get()) : sql.update(scope));
  }
}
