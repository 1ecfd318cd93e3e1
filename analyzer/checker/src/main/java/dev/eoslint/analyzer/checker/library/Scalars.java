package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Literal;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates library calls on simple values for the model checker: numbers, comparisons, boxing,
 * HTTP statuses and clocks, as in {@code Math.max(a, b)} or {@code Objects.equals(a, b)}.
 */
final class Scalars {
  private Scalars() {}

  static @Nullable Val call(LibraryCall call) {
    Val receiver = call.receiver();
    // A method reference may give its first operand as the receiver.
    Val left = receiver == null ? call.argument(0) : receiver;
    Val right = call.argument(receiver == null ? 1 : 0);
    int operands = call.arguments().size() + (receiver == null ? 0 : 1);
    boolean numbers = Operands.isNumber(left) && Operands.isNumber(right);
    return switch (call.method()) {
      case "equals" -> operands == 2 ? equal(call, left, right) : null;
      case "equalsIgnoreCase" -> operands == 2 ? equalIgnoringCase(call, left, right) : null;
      case "isNull" -> receiver == null ? Operands.operate(call, "==", left, Val.NULL) : null;
      case "nonNull" ->
          receiver == null ? Operands.not(Operands.operate(call, "==", left, Val.NULL)) : null;
      case "compare", "compareTo" ->
          numbers || (left instanceof Data && Operands.key(left).equals(Operands.key(right)))
              ? Num.constant(Order.natural(left, right))
              : null;
      case "max" -> numbers ? extreme(true, left, right) : null;
      case "min" ->
          numbers ? extreme(false, limiting(right, left, call), limiting(left, right, call)) : null;
      case "sum", "addExact" -> operands == 2 ? Operands.operate(call, "+", left, right) : null;
      case "requireNonNull", "checkNotNull", "toIntExact" -> receiver == null ? left : null;
      case "requireNonNullElse" -> left.equals(Val.NULL) ? right : left;
      case "valueOf", "resolve", "fromStatusCode", "parseLong", "<init>" ->
          receiver == null && (isStatus(call, left) || (isBox(call.type()) && passes(call, left)))
              ? left
              : null;
      case "longValue", "intValue", "booleanValue", "toMillis" ->
          left instanceof Num || left instanceof Literal ? left : null;
      case "name" ->
          operands == 1
                  && receiver instanceof Literal constant
                  && constant.value() instanceof String
              ? left
              : null;
      case "isEmpty", "isNotEmpty" ->
          receiver == null && left instanceof Data answer && answer.is(Data.ANSWER)
              ? (call.method().equals("isEmpty") ? answer.not() : answer)
              : null;
      case "value" -> left instanceof Num ? left : null;
      case "is2xxSuccessful" -> ofStatus(left, 200, 299);
      case "is4xxClientError" -> ofStatus(left, 400, 499);
      case "is5xxServerError" -> ofStatus(left, 500, 599);
      case "isError" -> ofStatus(left, 400, 599);
      case "currentTimeMillis", "nanoTime", "now" -> Data.at(call.op().site()).with(Data.LOAD);
      case "ofMillis" -> duration(call, 1);
      case "ofSeconds" -> duration(call, 1_000);
      case "ofMinutes" -> duration(call, 60_000);
      case "ofHours" -> duration(call, 3_600_000);
      case "identity" -> receiver == null ? Collector.IDENTITY : null;
      default -> null;
    };
  }

  private static @Nullable Val ofStatus(Val status, int lowest, int highest) {
    return status instanceof Num code
        ? Val.of(code.value() >= lowest && code.value() <= highest)
        : null;
  }

  private static Val equalIgnoringCase(LibraryCall call, Val left, Val right) {
    return left instanceof Literal one
            && one.value() instanceof String text
            && right instanceof Literal other
        ? Val.of(other.value() instanceof String another && text.equalsIgnoreCase(another))
        : equal(call, left, right);
  }

  private static Val equal(LibraryCall call, Val left, Val right) {
    if (left instanceof Aggregate one && right instanceof Aggregate other) {
      return Val.of(
          one.elements().stream()
              .map(Operands::key)
              .toList()
              .equals(other.elements().stream().map(Operands::key).toList()));
    }
    // The class of two objects may compare their fields, as a record does.
    if (left instanceof Val.Composite && right instanceof Val.Composite && !left.equals(right)) {
      return Data.of("equals", left, right);
    }
    return left instanceof Literal
        ? Operands.operate(call, "==", right, left)
        : Operands.operate(call, "==", left, right);
  }

  /** The result is an offset if either operand is, as with a start value of 0 or -1. */
  private static Val extreme(boolean greatest, Val left, Val right) {
    Val chosen = (Order.natural(left, right) >= 0) == greatest ? left : right;
    long value = Operands.number(chosen, 0);
    return (left instanceof Offset || right instanceof Offset) && value == (int) value
        ? new Offset((int) value)
        : chosen;
  }

  private static Val limiting(Val size, Val limit, LibraryCall call) {
    return size instanceof Num number && number.origin() == Val.Origin.SIZE
        ? call.host().limit(limit, call.op().site())
        : limit;
  }

  /** The status types of Spring, Netty and JAX-RS only wrap the number. */
  private static boolean isStatus(LibraryCall call, Val code) {
    return code instanceof Num
        && Set.of("HttpStatus", "HttpStatusCode", "HttpResponseStatus", "Status")
            .contains(call.type());
  }

  private static boolean isBox(String type) {
    return type.equals("Long") || type.equals("Integer") || type.equals("Boolean");
  }

  private static boolean passes(LibraryCall call, Val value) {
    boolean text = value instanceof Literal literal && literal.value() instanceof String;
    return !text
        && (!call.method().equals("parseLong")
            || value instanceof Offset
            || (value instanceof Data data && data.is(Data.ANSWER)));
  }

  private static @Nullable Val duration(LibraryCall call, long millis) {
    return call.argument(0) instanceof Num number ? Num.constant(number.value() * millis) : null;
  }
}
