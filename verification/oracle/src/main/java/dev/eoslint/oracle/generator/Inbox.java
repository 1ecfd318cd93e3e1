package dev.eoslint.oracle.generator;

import java.util.List;
import java.util.function.Function;

/** A check for a mark, a mark and a block, in one of their orders. */
final class Inbox {

  private final Draft draft;
  private final Dice dice;
  private final Transactions transactions;

  Inbox(Draft draft, Transactions transactions) {
    this.draft = draft;
    this.dice = draft.dice;
    this.transactions = transactions;
  }

  Code around(Scope scope, Function<Scope, Code> inner) {
    String table = draft.fresh("inbox");
    if (!draft.jpa) {
      draft.table(table, "id VARCHAR(100) PRIMARY KEY");
    }
    Scope place = scope.in(Scope.Within.INBOX).withoutUnit();
    if (scope.is(Scope.Within.DATABASE_TRANSACTION) || dice.slips("inbox-without-transaction")) {
      return guarded(place, inner);
    }
    return transactions.around(place, inside -> guarded(inside, inner));
  }

  private Code guarded(Scope scope, Function<Scope, Code> inner) {
    return draft.jpa ? byEntity(scope, inner) : bySql(scope, inner);
  }

  private Code byEntity(Scope scope, Function<Scope, Code> inner) {
    String key = draft.input.key(dice);
    Function<Scope, String> marks = place -> Entities.MARK.addTo(draft, place.owner());
    String careful = dice.pick("check-mark-work", "check-work-mark");
    String order =
        dice.slipOr(careful, "merge-as-claim", "merge-as-claim", "mark-in-finally", "never-marked");
    if (order.equals("merge-as-claim")) {
      // An entity with an assigned id is merged, so its second save does not fail.
      Code claim =
          Code.of(
              """
              boolean fresh = true;
              try {
              $.saveAndFlush(new ProcessedEvent($));
              } catch (DataIntegrityViolationException duplicate) {
              fresh = false;
              }\
              """,
              marks.apply(scope),
              key);
      return claim.then(when("fresh", "!fresh", scope, inner));
    }
    Function<Scope, Code> save =
        place -> Code.of("$.save(new ProcessedEvent($));", marks.apply(place), key);
    Function<Scope, Code> mark = place -> transactions.perhapsApart(place, save);
    String seen = marks.apply(scope) + ".existsById(" + key + ")";
    return when("!" + seen, seen, scope, place -> unseen(order, place, mark, inner));
  }

  private Code bySql(Scope scope, Function<Scope, Code> inner) {
    List<String> key = List.of(draft.input.key(dice));
    Sql insert = new Sql(draft, "INSERT INTO inbox (id) VALUES (?)", key);
    Sql claim = new Sql(draft, insert.text() + " ON CONFLICT DO NOTHING", key);
    Sql count = new Sql(draft, "SELECT COUNT(*) FROM inbox WHERE id = ?", key);
    Function<Scope, Code> mark = place -> transactions.perhapsApart(place, insert::update);
    String careful =
        dice.pick(
            "claim",
            "claim",
            "check-mark-work",
            "check-work-mark",
            scope.exit().isPresent() ? "duplicate-key-caught" : "check-work-mark");
    String order =
        dice.slipOr(careful, "mark-in-finally", "claim-ignored", "never-marked", "guard-inverted");
    return switch (order) {
      case "claim" -> claim.changed(scope, "fresh").then(when("fresh", "!fresh", scope, inner));
      case "guard-inverted" ->
          claim.changed(scope, "fresh").then(when("!fresh", "fresh", scope, inner));
      case "claim-ignored" -> claim.update(scope).then(inner.apply(scope));
      case "duplicate-key-caught" ->
          Code.of(
              "try {\n$\n} catch ($ duplicate) {\n$\n}\n$",
              insert.update(scope),
              draft.spring() ? "DuplicateKeyException" : "SQLIntegrityConstraintViolationException",
              scope.exit().orElseThrow(),
              inner.apply(scope));
      default ->
          count
              .number(scope, "marks")
              .then(
                  when(
                      "marks == 0",
                      "marks > 0",
                      scope,
                      place -> unseen(order, place, mark, inner)));
    };
  }

  private static Code unseen(
      String order, Scope scope, Function<Scope, Code> mark, Function<Scope, Code> inner) {
    return switch (order) {
      case "check-mark-work" -> mark.apply(scope).then(inner.apply(scope));
      case "check-work-mark" -> inner.apply(scope.withoutExit()).then(mark.apply(scope));
      case "mark-in-finally" ->
          Code.of("try {\n$\n} finally {\n$\n}", inner.apply(scope), mark.apply(scope));
      default -> inner.apply(scope);
    };
  }

  private Code when(String condition, String opposite, Scope scope, Function<Scope, Code> inner) {
    return scope.exit().isPresent() && dice.chance(65)
        ? Code.of("if ($) {\n$\n}\n$", opposite, scope.exit().get(), inner.apply(scope))
        : Code.of("if ($) {\n$\n}", condition, inner.apply(scope));
  }
}
