package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.Resolution;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Set;

/** Recognises code that logs, counts or acknowledges, and neither keeps nor signals a failure. */
public final class InertCode {
  private static final int DEEPEST_HELPER = 2;

  private static final Set<String> LOGGED_VALUES =
      Set.of("String", "Duration", "Throwable", "RecordMetadata");

  private static final Set<String> SEND_RESULT_GETTERS =
      Set.of("getRecordMetadata", "topic", "partition", "offset");

  private final TypeSymbol owner;
  private final int depth;

  private InertCode(TypeSymbol owner, int depth) {
    this.owner = owner;
    this.depth = depth;
  }

  /** Returns whether {@code code}, written in {@code owner}, is inert. */
  public static boolean is(Statement code, TypeSymbol owner) {
    return new InertCode(owner, 0).test(code);
  }

  /** Returns whether {@code method} of {@code owner} can be read and is inert. */
  static boolean isInertMethod(Method method, TypeSymbol owner) {
    return new InertCode(owner, 0).test(method);
  }

  private boolean test(Statement code) {
    if (code instanceof Statement.Block block) {
      return block.statements().stream().allMatch(this::test);
    } else if (code instanceof Statement.If choice) {
      return test(choice.whenTrue()) && choice.whenFalse().map(this::test).orElse(true);
    } else if (code instanceof Statement.Return exit) {
      return exit.value().map(Expression::isNull).orElse(true) || returnsAcknowledgment(exit);
    } else if (code instanceof Statement.LocalVariables locals) {
      return locals.variables().stream()
          .allMatch(local ->
              LOGGED_VALUES.contains(local.type().simpleName())
                  || isArithmetic(local)
                  || readsSendResult(local));
    } else if (code instanceof Statement.ExpressionStatement statement) {
      return statement.expression() instanceof Expression.Call call
          ? isInertCall(call)
          : statement.expression().isNull();
    }
    return code instanceof Statement.Continue;
  }

  /** Returns whether {@code code} is {@code return message.ack()}. */
  private static boolean returnsAcknowledgment(Statement code) {
    return code instanceof Statement.Return exit
        && exit.value().orElse(null) instanceof Expression.Call call
        && call.name().equals("ack");
  }

  private boolean isInertCall(Expression.Call call) {
    TypedExpression code = new TypedExpression(call, owner);
    Resolution<MethodSymbol> helpers =
        code.receiver().flatMap(TypedExpression::ownField).isPresent()
            ? code.callees()
            : new Resolution<>(code.ownCallees(), /* complete= */ true);
    if (helpers.isUnknown() || helpers.isNone()) {
      return Reporting.isReport(call.name()) || Guess.BOOKKEEPING_METHOD.matches(call.name());
    }
    return depth < DEEPEST_HELPER
        && helpers.all(
            helper -> new InertCode(helper.owner(), depth + 1).test(helper.declaration()));
  }

  private boolean test(Method method) {
    return !method.isUnreadable() && method.body().filter(this::test).isPresent();
  }

  private static boolean readsSendResult(Variable local) {
    return local.initialiser().orElse(null) instanceof Expression.Call call
        && call.arguments().isEmpty()
        && SEND_RESULT_GETTERS.contains(call.name())
        && call.scope().orElse(null) instanceof Expression.Name;
  }

  private static boolean isArithmetic(Variable local) {
    return local.initialiser().orElse(null) instanceof Expression.Binary binary
        && Set.of("+", "-", "/").contains(binary.operator());
  }
}
