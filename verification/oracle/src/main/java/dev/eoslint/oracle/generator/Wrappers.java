package dev.eoslint.oracle.generator;

import java.util.function.Function;

/** Retries, handlers, helper methods and hand-offs around a block. */
final class Wrappers {

  private final Draft draft;
  private final Dice dice;

  Wrappers(Draft draft) {
    this.draft = draft;
    this.dice = draft.dice;
  }

  Code retry(Scope scope, Function<Scope, Code> inner) {
    dice.pick("retry");
    String attempt = draft.fresh("attempt");
    String failure = draft.fresh("failure");
    Code body = inner.apply(scope.in(Scope.Within.RETRY).withoutExit());
    return Code.of(
        """
        for (int $ = 1; ; $++) {
        try {
        $
        break;
        } catch (Exception $) {
        if ($ == 3) {
        throw $;
        }
        log.warn("Trying again", $);
        }
        }\
        """,
        attempt,
        attempt,
        body,
        failure,
        attempt,
        failure,
        failure);
  }

  Code handler(Scope scope, Function<Scope, Code> inner) {
    Code body = inner.apply(scope.in(Scope.Within.HANDLER));
    String careful = dice.pick("rethrow", "wrap-unchecked", "wrap-checked", "finally-logs");
    return switch (dice.slipOr(careful, "swallow")) {
      case "rethrow" -> caught(body, "log.error(\"Failed\", e);\nthrow e;");
      case "wrap-unchecked" -> unchecked(body);
      case "wrap-checked" -> caught(body, "throw new IOException(e);").withChecked(true);
      case "finally-logs" -> Code.of("try {\n$\n} finally {\nlog.debug(\"Done\");\n}", body);
      default -> caught(body, "log.error(\"Failed\", e);").withChecked(false);
    };
  }

  static Code unchecked(Code body) {
    return caught(body, "throw new IllegalStateException(e);").withChecked(false);
  }

  static Code withoutChecked(Code body) {
    return body.checked() ? unchecked(body) : body;
  }

  static Code caught(Code body, String handler) {
    return Code.of("try {\n$\n} catch (Exception e) {\n$\n}", body, handler);
  }

  Code helper(Scope scope, Function<Scope, Code> inner) {
    Scope place = scope.in(Scope.Within.HELPER);
    if (draft.spring() && dice.maybe(40, "helper-bean")) {
      return inBean(place, body -> "", inner);
    }
    dice.pick("helper");
    return inMethod(place, scope.owner(), body -> "private", inner);
  }

  /** Moves a block to a method of a new bean, with annotations that may depend on the block. */
  Code inBean(Scope scope, Function<Code, String> annotations, Function<Scope, Code> inner) {
    ClassDraft bean = draft.newClass("PaymentService", "@Service");
    String field = "p" + bean.name().substring(1);
    scope.owner().inject(bean.name(), field);
    Code call = inMethod(scope, bean, body -> annotations.apply(body) + "\npublic", inner);
    return Code.of("$.$", field, call);
  }

  /** Moves a block to a method of a class, and returns its call without a receiver. */
  Code inMethod(
      Scope scope, ClassDraft type, Function<Code, String> modifiers, Function<Scope, Code> inner) {
    String name = draft.fresh("handle");
    Code body = inner.apply(scope.bodyIn(type));
    boolean connected = !draft.spring() && scope.is(Scope.Within.DATABASE_TRANSACTION);
    type.method(
        Code.of(
            "$ void $($$)$ {\n$\n}",
            modifiers.apply(body),
            name,
            connected ? "Connection connection, " : "",
            draft.input.parameter(),
            body.throwsClause(),
            body));
    return Code.of("$($$);", name, connected ? "connection, " : "", draft.input.variable)
        .withChecked(body.checked());
  }

  /** The runner has one thread, so a task must not start where Spring binds state to it. */
  boolean canHandOff(Scope scope) {
    return !draft.transactional
        && !scope.is(Scope.Within.DATABASE_TRANSACTION)
        && !scope.is(Scope.Within.TASK);
  }

  static void executor(Scope scope) {
    scope.owner().create("ExecutorService", "executor", "Executors.newFixedThreadPool(4)");
  }

  Code handOff(Scope scope, Function<Scope, Code> inner) {
    executor(scope);
    Code call = inMethod(scope.in(Scope.Within.TASK), scope.owner(), body -> "private", inner);
    Code submit =
        Code.of(
                call.checked()
                    ? "executor.submit(() -> {\n$\nreturn null;\n})"
                    : "executor.submit(() -> {\n$\n})",
                call)
            .withChecked(false);
    boolean collected = scope.unit().isPresent() && dice.chance(70);
    switch (dice.slipOr(dice.pick(collected ? "tasks-awaited" : "task-awaited"), "task-ignored")) {
      case "tasks-awaited" -> {
        String tasks = draft.fresh("tasks");
        Unit unit = scope.unit().orElseThrow();
        unit.declare(Code.of("List<Future<?>> $ = new ArrayList<>();", tasks));
        unit.finish(Code.of("for (Future<?> task : $) {\ntask.get();\n}", tasks).withChecked(true));
        return Code.of("$.add($);", tasks, submit);
      }
      case "task-awaited" -> {
        return Code.of("$.get();", submit).withChecked(true);
      }
      default -> {
        return Code.of("$;", submit);
      }
    }
  }
}
