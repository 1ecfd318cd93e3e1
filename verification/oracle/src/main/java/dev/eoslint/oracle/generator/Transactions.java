package dev.eoslint.oracle.generator;

import java.util.function.Function;

/** Database transactions around a block. */
final class Transactions {

  private final Draft draft;
  private final Dice dice;
  private final Wrappers wrappers;

  Transactions(Draft draft, Wrappers wrappers) {
    this.draft = draft;
    this.dice = draft.dice;
    this.wrappers = wrappers;
  }

  Code around(Scope scope, Function<Scope, Code> inner) {
    Scope place = scope.in(Scope.Within.DATABASE_TRANSACTION).withoutUnit();
    return draft.spring() ? bySpring(place, inner) : byJdbc(place, inner);
  }

  /** Returns a step that, by a slip, leaves the transaction of its place. */
  Code perhapsApart(Scope scope, Function<Scope, Code> step) {
    if (scope.is(Scope.Within.AFTER_COMMIT) && !dice.slips("joins-finished-transaction")) {
      return inNewTransaction(scope.in(Scope.Within.DATABASE_TRANSACTION), step);
    }
    if (!scope.is(Scope.Within.DATABASE_TRANSACTION)
        || !dice.slips(draft.spring() ? "requires-new" : "own-connection")) {
      return step.apply(scope);
    }
    return draft.spring()
        ? inNewTransaction(scope, step)
        : step.apply(scope.outside(Scope.Within.DATABASE_TRANSACTION));
  }

  private Code inNewTransaction(Scope scope, Function<Scope, Code> step) {
    return wrappers.inBean(
        scope, body -> "@Transactional(propagation = Propagation.REQUIRES_NEW)", step);
  }

  /** Returns the annotation for a method with this body. */
  static String annotation(Code body, Dice dice) {
    return body.checked() && !dice.slips("no-rollback-for-checked")
        ? "@Transactional(rollbackFor = Exception.class)"
        : "@Transactional";
  }

  private Code bySpring(Scope scope, Function<Scope, Code> inner) {
    String careful = dice.pick("transactional-bean", "transactional-bean", "transaction-template");
    return switch (dice.slipOr(
        careful, "self-invocation", draft.jpa ? "read-only" : "self-invocation")) {
      case "read-only" -> wrappers.inBean(scope, body -> "@Transactional(readOnly = true)", inner);
      case "transactional-bean" -> wrappers.inBean(scope, body -> annotation(body, dice), inner);
      case "transaction-template" -> {
        scope.owner().inject("TransactionTemplate", "transactions");
        Code body = inner.apply(scope.bodyIn(scope.owner()));
        yield Code.of(
            "transactions.executeWithoutResult(status -> {\n$\n});", Wrappers.withoutChecked(body));
      }
      default ->
          wrappers.inMethod(
              scope.in(Scope.Within.SELF_INVOCATION),
              scope.owner(),
              body -> annotation(body, dice) + "\npublic",
              inner);
    };
  }

  private Code byJdbc(Scope scope, Function<Scope, Code> inner) {
    scope.owner().inject("DataSource", "dataSource");
    Code body = inner.apply(scope.withoutExit());
    Code committed = body.then(Code.of("connection.commit();"));
    String careful = dice.pick("jdbc-tx", "jdbc-tx-with-rollback");
    return connected(
        switch (dice.slipOr(careful, "db-commit-in-finally", "rollback-swallows", "no-db-commit")) {
          case "jdbc-tx" -> committed;
          case "jdbc-tx-with-rollback" ->
              Wrappers.caught(committed, "connection.rollback();\nthrow e;");
          case "rollback-swallows" ->
              Wrappers.caught(committed, "connection.rollback();\nlog.error(\"Failed\", e);");
          case "no-db-commit" -> body;
          default -> Code.of("try {\n$\n} finally {\nconnection.commit();\n}", body);
        });
  }

  private static Code connected(Code body) {
    return Code.of(
            """
            try (Connection connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            $
            }\
            """,
            body)
        .withChecked(true);
  }
}
