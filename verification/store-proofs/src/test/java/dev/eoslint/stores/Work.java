package dev.eoslint.stores;

import dev.eoslint.stores.Surroundings.Decision;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Statements of a generated service that charge an order, in the layers that surround them. */
interface Work {

  String RETURN_TRUE = "return true;\n";
  String RETURN_FALSE = "return false;\n";

  /** Returns how the statements tell that an order is declined. */
  Decision decision();

  /** Returns the statements, which go on with one of these unless they throw a rejection. */
  String then(String paid, String declined);

  static Work of(Decision decision, BinaryOperator<String> statements) {
    return new Work() {
      @Override
      public Decision decision() {
        return decision;
      }

      @Override
      public String then(String paid, String declined) {
        return statements.apply(paid, declined);
      }
    };
  }

  /** Returns the statements as the body of a method or lambda, whose result is any branch. */
  default String asBody() {
    return decision() == Decision.BRANCH ? then(RETURN_TRUE, RETURN_FALSE) : then("", "");
  }

  /** Returns the work of calling a method that has {@link #asBody} as its body. */
  default Work calledBy(String call) {
    return of(
        decision(),
        (paid, declined) ->
            decision() == Decision.BRANCH ? branches(call, paid, declined) : call + ";\n" + paid);
  }

  /** Returns this work in the callback of the field {@code transactions}. */
  default Work inTemplate() {
    String callback = "(status -> {\n" + asBody().indent(2) + "});\n";
    return of(
        decision(),
        (paid, declined) ->
            decision() == Decision.BRANCH
                ? "boolean booked = transactions.execute"
                    + callback
                    + branches("booked", paid, declined)
                : "transactions.executeWithoutResult" + callback + paid);
  }

  /** Returns this work with one more statement for an order that is paid. */
  default Work followedBy(String statement) {
    return of(decision(), (paid, declined) -> then(statement + paid, declined));
  }

  /** Returns this work with its writes, and as little else as can be, passed through a wrapper. */
  default Work withWritesIn(UnaryOperator<String> wrapper) {
    // The same statements decide and write, so that skipping them leaves the default.
    return of(
        decision(),
        (paid, declined) ->
            decision() == Decision.BRANCH
                ? "boolean[] charged = {true};\n"
                    + wrapper.apply(then("", "charged[0] = false;\n"))
                    + branches("charged[0]", paid, declined)
                : wrapper.apply(then("", "")) + paid);
  }

  static String branches(String condition, String then, String otherwise) {
    return then.equals(RETURN_TRUE) && otherwise.equals(RETURN_FALSE)
        ? "return " + condition + ";\n"
        : "if (%s) {\n%s} else {\n%s}\n".formatted(condition, then.indent(2), otherwise.indent(2));
  }

  static String catchingRejection(String code, String handler) {
    return "try {\n%s} catch (Rejected rejected) {\n%s}\n"
        .formatted(code.indent(2), handler.indent(2));
  }

  static String between(String first, String code, String last) {
    return "%s\ntry {\n%s} finally {\n  %s\n}\n".formatted(first, code.indent(2), last);
  }
}
