package dev.eoslint.oracle.generator;

import java.util.function.Function;

/** Other ways to reach a block, none of which changes what it does. */
final class Rewrites {
  private final Draft draft;
  private final Dice dice;
  private final Input input;
  private final Wrappers wrappers;

  /** A block that has become a method, which may take the connection of a transaction first. */
  private record Moved(String name, boolean connected, boolean checked) {
    Code callWith(String item) {
      return call(name, item);
    }

    Code call(String callee, String item) {
      return Code.of("$($$);", callee, connected ? "connection, " : "", item).withChecked(checked);
    }
  }

  Rewrites(Draft draft, Wrappers wrappers) {
    this.draft = draft;
    this.dice = draft.dice;
    this.input = draft.input;
    this.wrappers = wrappers;
  }

  /** A program has one rewrite at most, so the names that it brings need no numbers. */
  boolean comeUp(int percent) {
    return !draft.uses("rewrite") && dice.chance(percent);
  }

  Code around(Scope scope, Function<Scope, Code> inner) {
    draft.fresh("rewrite");
    String rewrite =
        dice.pick(
            "lambda",
            "method-reference",
            "interface",
            "decorator",
            "strategy-map",
            "mapper",
            wrappers.canHandOff(scope) ? "joined-task" : "lambda",
            "sealed-switch",
            "timing-wrapper",
            "unrelated-call");
    return switch (rewrite) {
      case "lambda" ->
          Code.of(
              "Runnable action = () -> {\n$\n};\naction.run();",
              Wrappers.withoutChecked(inner.apply(scope.bodyIn(scope.owner()))));
      case "method-reference" -> reference(unchecked(scope, inner));
      case "interface", "decorator" ->
          draft.spring()
              ? behindBean(rewrite.equals("decorator"), scope, inner)
              : behindObject(rewrite.equals("decorator"), moved(scope, inner));
      case "strategy-map" -> strategies(scope, moved(scope, inner));
      case "mapper" -> mapped(moved(scope, inner));
      case "joined-task" -> {
        Wrappers.executor(scope);
        Code call = unchecked(scope.in(Scope.Within.TASK), inner).callWith(input.variable);
        yield Code.of("CompletableFuture.runAsync(() -> {\n$\n}, executor).join();", call);
      }
      case "sealed-switch" -> switched(moved(scope, inner));
      case "timing-wrapper" -> timed(scope, inner);
      default -> besideUnrelatedCall(scope, inner);
    };
  }

  private Moved moved(Scope scope, Function<Scope, Code> inner) {
    Code call = wrappers.inMethod(scope, scope.owner(), body -> "private", inner);
    String text = call.text();
    return new Moved(
        text.substring(0, text.indexOf('(')), text.contains("(connection"), call.checked());
  }

  private Moved unchecked(Scope scope, Function<Scope, Code> inner) {
    return moved(scope, inner.andThen(Wrappers::withoutChecked));
  }

  private Code reference(Moved method) {
    if (method.connected()) {
      return Code.of("$ step = this::$;", stepType(method), method.name())
          .then(method.call("step.apply", input.variable));
    }
    return Code.of(
        dice.chance(50) ? "Optional.of($).ifPresent(this::$);" : "List.of($).forEach(this::$);",
        input.variable,
        method.name());
  }

  /** Declares an interface with the signature of a method, and returns its name. */
  private String stepType(Moved method) {
    draft.type("Step", Code.of("public interface Step {\n$;\n}", signature(method, "item")));
    return "Step";
  }

  private Code signature(Moved method, String item) {
    return Code.of(
        "void apply($$ $)$",
        method.connected() ? "Connection connection, " : "",
        input.type,
        item,
        method.checked() ? " throws Exception" : "");
  }

  private Code implementation(Moved method, String item, Code body) {
    return Code.of("@Override\npublic $ {\n$\n}", signature(method, item), body);
  }

  private Code behindObject(boolean decorated, Moved method) {
    Code declaration =
        Code.of(
                "$ step = new Step() {\n$\n};",
                stepType(method),
                implementation(method, "item", method.callWith("item")))
            .withChecked(false);
    if (decorated) {
      decorator(method, "", "Step");
    }
    String receiver = decorated ? "new LoggingStep(step)" : "step";
    return declaration.then(method.call(receiver + ".apply", input.variable));
  }

  private Code behindBean(boolean decorated, Scope scope, Function<Scope, Code> inner) {
    ClassDraft bean = draft.newClass("DefaultStep", "@Service");
    Code body = inner.apply(scope.bodyIn(bean));
    Moved method = new Moved("step.apply", false, body.checked());
    bean.implement(stepType(method));
    bean.method(implementation(method, input.variable, body));
    if (decorated) {
      decorator(method, "@Service\n@Primary", "@Qualifier(\"defaultStep\") Step");
    }
    scope.owner().inject("Step", "step");
    return method.callWith(input.variable);
  }

  private void decorator(Moved method, String annotations, String delegate) {
    ClassDraft decorator = draft.newClass("LoggingStep", annotations);
    decorator.implement("Step");
    decorator.inject(delegate, "delegate");
    Code body =
        Code.of(
            "log.debug(\"Start\");\n$\nlog.debug(\"End\");", method.call("delegate.apply", "item"));
    decorator.method(implementation(method, "item", body));
  }

  private Code strategies(Scope scope, Moved method) {
    String name = method.name();
    scope
        .owner()
        .create(
            "Map<String, " + stepType(method) + ">",
            "strategies",
            Code.of("Map.of(\"charge\", this::$, \"refund\", this::$)", name, name).text());
    return Code.of(
            "Step strategy = strategies.get($ >= 0 ? \"charge\" : \"refund\");", input.amount)
        .then(method.call("strategy.apply", input.variable));
  }

  private Code mapped(Moved method) {
    boolean copies = input == Input.PAYMENT;
    draft.type(
        "Envelope",
        Code.of(
            """
            public record Envelope($ content, String source) {
            static Envelope of($) {
            return new Envelope($, "billing");
            }
            }\
            """,
            input.type,
            input.parameter(),
            copies ? "new Payment(payment.id(), payment.amount())" : input.variable));
    return Code.of("Envelope envelope = Envelope.of($);", input.variable)
        .then(method.callWith("envelope.content()"));
  }

  private Code switched(Moved method) {
    draft.type(
        "Command",
        Code.of(
            """
            public sealed interface Command {
            record Charge($ item) implements Command {}
            ~
            record Refund($ item) implements Command {}
            ~
            static Command of($) {
            return $ >= 0 ? new Charge($) : new Refund($);
            }
            }\
            """,
            input.type,
            input.type,
            input.parameter(),
            input.amount,
            input.variable,
            input.variable));
    return Code.of(
        """
        Command command = Command.of($);
        switch (command) {
        case Command.Charge charge -> $
        case Command.Refund refund -> $
        }\
        """,
        input.variable,
        method.callWith("charge.item()"),
        method.callWith("refund.item()"));
  }

  private Code timed(Scope scope, Function<Scope, Code> inner) {
    Code body = inner.apply(scope.bodyIn(scope.owner()));
    draft.type(
        "Action", Code.of("public interface Action {\nvoid run()$;\n}", body.throwsClause()));
    scope
        .owner()
        .method(
            Code.of(
                """
                private void timed(Action action)$ {
                long start = System.nanoTime();
                try {
                action.run();
                } finally {
                log.debug("Took {} ns", System.nanoTime() - start);
                }
                }\
                """,
                body.throwsClause()));
    return Code.of("timed(() -> {\n$\n});", body);
  }

  private Code besideUnrelatedCall(Scope scope, Function<Scope, Code> inner) {
    scope.owner().create("AtomicLong", "counted", "new AtomicLong()");
    scope
        .owner()
        .method(
            Code.of(
                "private void count(String id) {\nlog.info(\"{} is number {}\", id, $);\n}",
                "counted.incrementAndGet()"));
    Code call = Code.of("count($);", input.id);
    return dice.chance(50) ? call.then(inner.apply(scope)) : inner.apply(scope).then(call);
  }
}
