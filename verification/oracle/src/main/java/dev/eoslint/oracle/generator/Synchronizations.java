package dev.eoslint.oracle.generator;

import java.util.function.Function;

/** Steps that wait for the end of Spring's database transaction. */
final class Synchronizations {
  private final Draft draft;
  private final Dice dice;

  Synchronizations(Draft draft) {
    this.draft = draft;
    this.dice = draft.dice;
  }

  Code around(Scope scope, Function<Scope, Code> step) {
    // After the commit of a mark, nothing repeats a step that a crash has cut off.
    String careful =
        scope.is(Scope.Within.INBOX)
            ? dice.pick("before-commit", "event-before-commit")
            : dice.pick("after-commit", "after-commit", "before-commit", "event-before-commit");
    String phase = dice.slipOr(careful, "after-commit", "after-completion", "event-after-commit");
    Scope place =
        phase.endsWith("before-commit")
            ? scope
            : scope.outside(Scope.Within.DATABASE_TRANSACTION).in(Scope.Within.AFTER_COMMIT);
    // Without a transaction, a registration always throws, which no author would miss.
    return phase.startsWith("event") || scope.is(Scope.Within.SELF_INVOCATION)
        ? published(phase.endsWith("before-commit"), place, step)
        : registered(phase, Wrappers.withoutChecked(step.apply(place.bodyIn(place.owner()))));
  }

  private static Code registered(String phase, Code body) {
    Code method =
        switch (phase) {
          case "before-commit" -> Code.of("beforeCommit(boolean readOnly) {\n$\n}", body);
          case "after-commit" -> Code.of("afterCommit() {\n$\n}", body);
          default ->
              Code.of(
                  "afterCompletion(int outcome) {\nif (outcome == STATUS_COMMITTED) {\n$\n}\n}",
                  body);
        };
    return Code.of(
        """
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
        @Override
        public void $
        });\
        """,
        method);
  }

  private Code published(boolean beforeCommit, Scope scope, Function<Scope, Code> step) {
    Input input = draft.input;
    String event = draft.fresh("PaymentSeen");
    draft.type(event, Code.of("public record $($) {}", event, input.parameter()));
    ClassDraft observer = draft.newClass(event + "Observer", "@Component");
    observer.method(
        Code.of(
            "@TransactionalEventListener$\npublic void on($ event) {\n$ = event.$();\n$\n}",
            beforeCommit ? "(phase = TransactionPhase.BEFORE_COMMIT)" : "",
            event,
            input.parameter(),
            input.variable,
            Wrappers.withoutChecked(step.apply(scope.bodyIn(observer)))));
    scope.owner().inject("ApplicationEventPublisher", "events");
    return Code.of("events.publishEvent(new $($));", event, input.variable);
  }
}
