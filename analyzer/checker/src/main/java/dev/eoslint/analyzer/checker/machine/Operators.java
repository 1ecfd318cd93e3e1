package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.Operands;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Origin;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import dev.eoslint.analyzer.model.Site;
import java.util.Set;

/**
 * Computes Java's arithmetic, comparison and logical operators in a simulated run. Known numbers
 * and offsets give exact results, and unknown operands give a symbolic one.
 */
final class Operators {
  /** What a limit from the settings is taken to be, where an attempt is compared with it. */
  private static final Num CONFIGURED_LIMIT = Num.constant(3);

  private static final Set<String> COMPARISONS = Set.of("==", "<", "<=", ">", ">=");

  private Operators() {}

  static Val apply(String operator, Val left, Val right, Site site) {
    if (operator.equals("!=")) {
      return Operands.not(apply("==", left, right, site));
    } else if (COMPARISONS.contains(operator)) {
      return compare(operator, left, right, site);
    } else if (Operands.isNumber(left) && Operands.isNumber(right)) {
      return arithmetic(operator, left, right);
    } else if (left instanceof Val.Literal
        && right instanceof Val.Literal
        && (operator.equals("|") || operator.equals("&"))) {
      return Val.of(
          operator.equals("|")
              ? left.equals(Val.TRUE) || right.equals(Val.TRUE)
              : left.equals(Val.TRUE) && right.equals(Val.TRUE));
    } else if (left instanceof Data stored
        && stored.is(Data.ANSWER)
        && stored.is(Data.NO)
        && right instanceof Num) {
      // One past an offset that is not stored is still the start of the partition.
      return left;
    }
    return symbolic(operator, left, right);
  }

  /** Returns the result of an operator whose value is not computed. */
  static Data symbolic(String operator, Val left, Val right) {
    Data result = Data.of(operator, left, right);
    if (!operator.equals("+") || !(isText(left) || isText(right) || result.is(Data.AFFIXED))) {
      result = result.calculated();
    }
    if (result.is(Data.AFFIXED) && right instanceof Num) {
      return result.with(Data.NUMBERED);
    }
    return result.records() != 0 && (isText(left) || isText(right))
        ? Affixes.joined(result, left, right)
        : result;
  }

  static boolean compares(String operator) {
    return operator.equals("!=") || COMPARISONS.contains(operator);
  }

  private static boolean isText(Val value) {
    return value instanceof Val.Literal literal
        && literal.value() instanceof String text
        && !text.isEmpty();
  }

  private static boolean is(Val value, Origin origin) {
    return value instanceof Num number && number.origin() == origin;
  }

  private static Val arithmetic(String operator, Val left, Val right) {
    long a = Operands.number(left, 0);
    long b = Operands.number(right, 0);
    boolean divides = operator.equals("%") || operator.equals("/");
    if (divides && (b == 0 || is(left, Origin.SIZE) || left instanceof Offset)) {
      return Data.of(operator, right).with(Data.LOAD);
    }
    long result;
    switch (operator) {
      case "+" -> result = a + b;
      case "-" -> result = a - b;
      case "*" -> result = a * b;
      case "/" -> result = a / b;
      case "%" -> result = a % b;
      default -> {
        return Data.of(operator, left, right);
      }
    }
    if (left instanceof Offset != right instanceof Offset) {
      return new Offset((int) result);
    } else if (left instanceof Offset || is(left, Origin.SIZE) || is(right, Origin.SIZE)) {
      return Num.size(result);
    }
    return new Num(
        result,
        is(left, Origin.COUNTER) || is(right, Origin.COUNTER) ? Origin.COUNTER : Origin.CONSTANT);
  }

  private static Val compare(String operator, Val left, Val right, Site site) {
    if (isLimit(left, right) || isLimit(right, left)) {
      return Data.at(site).with(Data.LOAD);
    } else if (operator.equals("==") && (isSuccess(left, right) || isSuccess(right, left))) {
      return Val.TRUE;
    } else if (Operands.isNumber(left) && Operands.isNumber(right)) {
      return ordered(operator, Long.compare(Operands.number(left, 0), Operands.number(right, 0)));
    } else if (left instanceof Num && isSetting(right) && !operator.equals("==")) {
      return compare(operator, left, CONFIGURED_LIMIT, site);
    } else if (is(right, Origin.COUNTER) && isSetting(left)) {
      return compare(operator, CONFIGURED_LIMIT, right, site);
    } else if (is(left, Origin.COUNTER) && isSetting(right)) {
      return compare(operator, left, CONFIGURED_LIMIT, site);
    } else if (left instanceof Data column && column.is(Data.FILLED) && right.equals(Val.NULL)) {
      return Val.FALSE;
    } else if (left instanceof Data answer && answer.is(Data.ANSWER) && !(right instanceof Data)) {
      return ofAnswer(operator, answer, right);
    } else if (left instanceof Num number && right instanceof Data none && none.is(Data.NO)) {
      return ordered(operator, Long.signum(number.value()));
    } else if (right instanceof Data && !(left instanceof Data) && operator.equals("==")) {
      return compare(operator, right, left, site);
    } else if (left instanceof Data a
        && right instanceof Data b
        && (a.symbol() == b.symbol()
            || (a.is(Data.COPY) != b.is(Data.COPY) && a.fields() == b.fields()))
        && a.records() != 0) {
      // Records have distinct ids, and the versions of later ones are higher.
      return ordered(operator, Integer.compare(a.records(), b.records()));
    } else if (operator.equals("==")
        && (holdsOtherPart(left, right) || holdsOtherPart(right, left))) {
      return Val.FALSE;
    } else if (left instanceof Data flag && (right.equals(Val.TRUE) || right.equals(Val.FALSE))) {
      return right.equals(Val.TRUE) ? flag : flag.not();
    } else if (left instanceof Data || right instanceof Data) {
      Data result = Data.of(operator, left, right);
      return (left instanceof Offset || right instanceof Offset)
          ? new Data(
              result.records(), result.fields(), result.traits() | Data.OPAQUE, site.hashCode())
          : result;
    } else if (operator.equals("==")
        && !(isText(left) && right instanceof Num)
        && !(left instanceof Val.Rec && right instanceof Val.Literal && !right.equals(Val.NULL))) {
      return Val.of(
          (left instanceof Val.Partition partition && right instanceof Num number)
              ? partition.number() == number.value()
              : left.equals(right));
    }
    return Data.of(operator, left, right);
  }

  /**
   * Returns whether a number of records is compared with a limit above one. The search's few
   * records stand for any number, so both outcomes are possible.
   */
  private static boolean isLimit(Val size, Val limit) {
    return is(size, Origin.SIZE)
        && (limit instanceof Data || (is(limit, Origin.CONSTANT) && Operands.number(limit, 0) > 1));
  }

  /**
   * Returns whether a column was filled from another part of the record than it is compared with.
   * Two parts are taken to differ, as in a lookup or in the condition of a write.
   */
  private static boolean holdsOtherPart(Val column, Val compared) {
    return column instanceof Data stored
        && compared instanceof Data part
        && stored.is(Data.FILLED)
        && stored.records() == part.records()
        && isOnePart(stored)
        && isOnePart(part)
        && stored.fields() != part.fields();
  }

  private static boolean isOnePart(Data value) {
    return Long.bitCount(value.fields()) == 1
        && value.fields() != Data.WHOLE
        && !value.is(Data.ANSWER | Data.STALE | Data.OPAQUE);
  }

  private static boolean isSuccess(Val status, Val expected) {
    return is(status, Origin.SUCCESS)
        && (expected instanceof Num code
            ? code.value() / 100 == 2
            : isSetting(expected)
                || (expected instanceof Val.Literal name
                    && LibraryNames.SUCCESSES.has(String.valueOf(name.value()))));
  }

  private static boolean isSetting(Val value) {
    return value instanceof Data data && data.records() == 0 && data.traits() == 0;
  }

  private static Val ofAnswer(String operator, Data answer, Val other) {
    if (other.equals(Val.NULL)) {
      return answer.is(Data.SCALAR) ? Val.FALSE : answer.not();
    } else if (other.equals(Val.TRUE) || other.equals(Val.FALSE)) {
      return other.equals(Val.TRUE) ? answer : answer.not();
    } else if (other instanceof Num number) {
      Val ifNo = ordered(operator, Long.compare(0, number.value()));
      if (!ifNo.equals(ordered(operator, Long.compare(1, number.value())))) {
        return ifNo.equals(Val.TRUE) ? answer.not() : answer;
      } else if (answer.is(Data.NO)) {
        return ifNo;
      }
    }
    return Data.of(operator, answer, other);
  }

  private static Val ordered(String operator, int order) {
    return Val.of(
        switch (operator) {
          case "<" -> order < 0;
          case "<=" -> order <= 0;
          case ">" -> order > 0;
          case ">=" -> order >= 0;
          default -> order == 0;
        });
  }
}
