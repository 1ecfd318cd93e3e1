package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Sink;
import java.util.Optional;

/** Writes through Spring Data repositories. */
final class JpaWrites {
  private final Draft draft;
  private final Dice dice;
  private final Input input;

  JpaWrites(Draft draft) {
    this.draft = draft;
    this.dice = draft.dice;
    this.input = draft.input;
  }

  /** Returns a write in one of the styles of {@link Steps}, unless its entity is taken. */
  Optional<Code> write(String style, Scope scope) {
    Entities entity =
        switch (style) {
          case "upsert", "insert-if-absent" -> Entities.RECEIPT;
          case "append" -> Entities.BOOKING;
          default -> Entities.WALLET;
        };
    if (draft.uses(entity.table)) {
      return Optional.empty();
    }
    String repository = entity.addTo(draft, scope.owner());
    if (entity == Entities.WALLET) {
      draft.sink(entity.table, Sink.Kind.BALANCES, scope);
      return Optional.of(change(repository, !style.equals("set"), scope));
    }
    draft.sink(entity.table, Sink.Kind.ROWS, scope);
    Code save =
        Code.of(
            "$.$(new $($, $));",
            repository,
            dice.pick("save", "save", "saveAndFlush"),
            entity.type,
            input.id,
            input.amount);
    return Optional.of(
        style.equals("insert-if-absent")
            ? Code.of("if (!$.existsById($)) {\n$\n}", repository, input.id, save)
            : save);
  }

  private Code change(String repository, boolean adds, Scope scope) {
    if (adds && dice.maybe(25, "modifying-query")) {
      return Code.of("$.add($, $);", repository, input.id, input.amount);
    }
    boolean managed = scope.is(Scope.Within.DATABASE_TRANSACTION);
    String slip =
        managed
            ? ""
            : dice.slip(
                "detached-entity", "loaded-before-transaction", "changed-after-transaction");
    boolean saved = managed ? !dice.maybe(60, "managed-entity") : slip.isEmpty();
    Code change =
        Code.of(
            "wallet.setBalance($$);\n$",
            adds ? "wallet.getBalance() + " : "",
            input.amount,
            saved ? repository + ".save(wallet);" : "");
    Code load = Code.of("$.findById($).orElseThrow()", repository, input.id);
    if (slip.endsWith("-transaction")) {
      scope.owner().inject("TransactionTemplate", "transactions");
      return Code.of(
          slip.startsWith("loaded")
              ? "Wallet wallet = $;\ntransactions.executeWithoutResult(status -> {\n$\n});"
              : "Wallet wallet = transactions.execute(status -> $);\n$",
          load,
          change);
    }
    return dice.maybe(30, "if-present")
        ? Code.of("$.findById($).ifPresent(wallet -> {\n$\n});", repository, input.id, change)
        : Code.of("Wallet wallet = $;\n$", load, change);
  }
}
