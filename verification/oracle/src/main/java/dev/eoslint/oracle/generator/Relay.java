package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import java.util.List;

/** A scheduled job that sends the rows of an outbox and takes them out of its query. */
final class Relay {
  static final String SETTINGS = "spring:\n  kafka:\n    bootstrap-servers: kafka:9092\n";
  static final String APPLICATION =
      """
      @SpringBootApplication
      @EnableScheduling
      public class App {
      public static void main(String[] args) {
      SpringApplication.run(App.class, args);
      }
      }\
      """;

  private final Draft draft;
  private final Dice dice;
  private final ClassDraft relay;
  private final boolean annotated;
  private final String style;

  Relay(Draft draft) {
    this.draft = draft;
    this.dice = draft.dice;
    this.relay = draft.newClass("Relay", "@Component");
    this.annotated = dice.maybe(35, "transactional-relay");
    this.style = dice.pick("delete-row", "mark-row", draft.jpa ? "mark-row" : "advance-position");
  }

  void compose() {
    Scope scope = Scope.of(relay, new Unit()).withoutUnit();
    Code select = draft.jpa ? selectEntities() : selectRows();
    Scope place = annotated ? scope.in(Scope.Within.DATABASE_TRANSACTION) : scope;
    Code body =
        select.then(
            switch (dice.pick(
                "per-row",
                "per-row",
                "per-batch",
                "futures",
                annotated || skips() ? "per-row" : "callback")) {
              case "per-row" -> perRow(new Work(draft).sending(place));
              case "per-batch" -> perBatch(new Work(draft).sending(place));
              case "futures" -> awaitedTogether(future(place));
              default -> inCallback(future(place));
            });
    relay.method(
        Code.of(
            "@Scheduled(fixedDelay = 500)\n$\npublic void publish()$ {\n$\n}",
            annotated ? Transactions.annotation(body, dice) : "",
            body.throwsClause(),
            body));
  }

  private Code selectEntities() {
    return Code.of("List<OutboxEvent> rows = $.findTop4BySentFalseOrderById();", repository());
  }

  private Code selectRows() {
    relay.inject("JdbcTemplate", "jdbc");
    draft.table(Program.OUTBOX, Entities.OUTBOX.columns);
    String query =
        "List<Payment> rows = jdbc.query(\"SELECT id, amount FROM $$ ORDER BY id LIMIT ?\", $$, 4);";
    String mapper = "(row, number) -> new Payment(row.getString(\"id\"), row.getLong(\"amount\"))";
    if (!style.equals("advance-position")) {
      String pending = style.equals("mark-row") ? " WHERE sent = FALSE" : "";
      return Code.of(query, Program.OUTBOX, pending, mapper, "");
    }
    draft.table(Program.OUTBOX_POSITION, "last_id VARCHAR(100)");
    return Code.of(
            "String position = jdbc.queryForObject(\"SELECT last_id FROM $ LIMIT ?\", String.class, 1);",
            Program.OUTBOX_POSITION)
        .then(Code.of(query, Program.OUTBOX, " WHERE id > ?", mapper, ", position"));
  }

  private Code perRow(Code send) {
    Code settle = settleRow();
    String careful =
        dice.pick(
            "send-then-settle", "failure-ends-round", skips() ? "send-then-settle" : "row-left");
    String logged = "log.error(\"Not sent\", e);";
    Code body =
        switch (dice.slipOr(
            careful, "settle-first", "settle-in-finally", "failed-row-settled", "row-left")) {
          case "send-then-settle" -> send.then(settle);
          case "failure-ends-round" -> handled(send, logged + "\nreturn;").then(settle);
          case "row-left" -> handled(send.then(settle), logged);
          case "settle-first" -> settle.then(send);
          case "settle-in-finally" -> Code.of("try {\n$\n} finally {\n$\n}", send, settle);
          default -> handled(send, logged).then(settle);
        };
    return each(body);
  }

  /** Returns whether settling a row also settles those before it. */
  private boolean skips() {
    return style.equals("advance-position");
  }

  private Code perBatch(Code send) {
    Code settle = settleBatch();
    return switch (dice.slip(
        "claim-first", "failed-row-settled", "break-then-settle-all", "settle-unselected")) {
      case "settle-unselected" -> each(send).then(settleTable());
      case "claim-first" -> settle.then(each(send));
      case "failed-row-settled" -> each(handled(send, "log.error(\"Not sent\", e);")).then(settle);
      case "break-then-settle-all" -> each(handled(send, "break;")).then(settle);
      default -> each(send).then(settle);
    };
  }

  private Code future(Scope scope) {
    relay.inject("KafkaTemplate<String, String>", "kafka");
    String topic = draft.sink("invoices", Sink.Kind.TOPIC, scope);
    return Code.of("kafka.send(\"$\", $, $)", topic, draft.input.id, draft.input.text);
  }

  private Code awaitedTogether(Code future) {
    String wait =
        switch (dice.slip("last-send-awaited", "failed-wait-logged")) {
          case "last-send-awaited" ->
              "if (!sends.isEmpty()) {\nsends.get(sends.size() - 1).join();\n}";
          case "failed-wait-logged" ->
              handled(
                      Code.of("sends.forEach(CompletableFuture::join);"),
                      "log.error(\"Not sent\", e);")
                  .text();
          default -> "sends.forEach(CompletableFuture::join);";
        };
    return Code.of(
        "List<CompletableFuture<?>> sends = new ArrayList<>();\n$\n$\n$",
        each(Code.of("sends.add($);", future)),
        wait,
        settleBatch());
  }

  private Code inCallback(Code future) {
    String callback =
        switch (dice.slipOr(dice.pick("on-success", "unless-failed"), "settled-on-completion")) {
          case "on-success" -> "$.thenAccept(result -> {\n$\n});";
          case "unless-failed" ->
              "$.whenComplete((result, error) -> {\nif (error == null) {\n$\n}\n});";
          default -> "$.whenComplete((result, error) -> {\n$\n});";
        };
    return each(Code.of(callback, future, settleRow()));
  }

  /** Settles all rows, also those past the limit of the query. */
  private Code settleTable() {
    if (draft.jpa) {
      return Code.of("$.deleteAll();", repository());
    }
    String change =
        switch (style) {
          case "delete-row" -> "DELETE FROM " + Program.OUTBOX + " WHERE sent = ?";
          case "mark-row" -> "UPDATE " + Program.OUTBOX + " SET sent = TRUE WHERE sent = ?";
          default ->
              "UPDATE "
                  + Program.OUTBOX_POSITION
                  + " SET last_id = (SELECT MAX(id) FROM "
                  + Program.OUTBOX
                  + " WHERE sent = ?)";
        };
    return Code.of("jdbc.update(\"$\", false);", change);
  }

  private static Code handled(Code body, String handler) {
    return Wrappers.caught(body, handler).withChecked(false);
  }

  private Code each(Code body) {
    if (!draft.jpa) {
      return Code.of("for (Payment payment : rows) {\n$\n}", body);
    }
    return Code.of(
        "for (OutboxEvent row : rows) {\nPayment payment = new Payment($);\n$\n}",
        "row.getId(), row.getAmount()",
        body);
  }

  private Code settleRow() {
    if (!draft.jpa) {
      return update("payment.id()");
    }
    if (style.equals("delete-row")) {
      return Code.of("$.delete(row);", repository());
    }
    return Code.of("row.setSent(true);\n$", managed() ? "" : repository() + ".save(row);");
  }

  private Code settleBatch() {
    if (skips()) {
      return Code.of("if (!rows.isEmpty()) {\n$\n}", update("rows.get(rows.size() - 1).id()"));
    } else if (!draft.jpa) {
      return each(update("payment.id()"));
    } else if (style.equals("delete-row")) {
      return Code.of("$.deleteAll(rows);", repository());
    }
    return Code.of(
        "rows.forEach(done -> done.setSent(true));\n$",
        managed() ? "" : repository() + ".saveAll(rows);");
  }

  private boolean managed() {
    return annotated && dice.maybe(60, "managed-entity");
  }

  private String repository() {
    return Entities.OUTBOX.addTo(draft, relay);
  }

  private Code update(String id) {
    String text =
        switch (style) {
          case "delete-row" -> "DELETE FROM " + Program.OUTBOX + " WHERE id = ?";
          case "mark-row" -> "UPDATE " + Program.OUTBOX + " SET sent = TRUE WHERE id = ?";
          default -> "UPDATE " + Program.OUTBOX_POSITION + " SET last_id = ?";
        };
    return new Sql(draft, text, List.of(id)).update(Scope.of(relay, new Unit()));
  }
}
