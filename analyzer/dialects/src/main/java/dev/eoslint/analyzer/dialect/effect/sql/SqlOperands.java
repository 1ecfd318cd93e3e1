package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Operand.InRetry;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Reads the values in an SQL statement.
 *
 * @param parameters gives the value of a placeholder, by its name or its position from 1
 * @param inserted the values of an upsert's new row, by their columns
 */
record SqlOperands(Function<String, Optional<Operand>> parameters, Map<String, Tokens> inserted) {

  /** Returns the operand that an expression stands for. */
  Operand of(Tokens expression) {
    Tokens value = expression.withoutCasts();
    int last = value.size() - 1;
    if (value.size() == 1) {
      return of(value.get(0));
    } else if (value.isWord(0, "VALUES") && value.size() == 4) {
      return ofInserted(value.get(2));
    } else if (isNumber(value, last)
        && (value.isSymbol(last - 1, "+") || value.isSymbol(last - 1, "-"))) {
      BigDecimal amount = new BigDecimal(value.get(last - 1).text() + value.get(last).text());
      return last == 1
          ? new Operand.Constant(amount.toString())
          : new Operand.Offset(of(value.between(0, last - 1)), amount);
    }
    List<Operand> parts =
        IntStream.range(0, value.size()).mapToObj(value::get).map(this::of).toList();
    return new Operand.Computed(parts);
  }

  private static boolean isNumber(Tokens value, int index) {
    return value
        .at(index)
        .filter(token -> token.text().chars().allMatch(Character::isDigit))
        .filter(token -> token.kind() == Token.Kind.LITERAL)
        .isPresent();
  }

  private Operand of(Token token) {
    if (token.kind() == Token.Kind.PARAMETER) {
      String name = token.placeholder();
      return parameters.apply(name).orElse(new Operand.Named(":" + name, InRetry.SAME));
    } else if (token.is("NULL")) {
      return new Operand.Absent();
    } else if (token.qualifier().equals("excluded")) {
      return ofInserted(token);
    }
    Optional<String> constant =
        token.kind() == Token.Kind.LITERAL && !token.text().equals("''")
            ? Optional.of(token.text())
            : UpdatedValues.valueOf(token, 0, name -> Optional.empty());
    if (constant.isPresent()) {
      return new Operand.Constant(constant.get());
    } else if (token.isHole() || token.kind() == Token.Kind.LITERAL) {
      // Two parts that are not known need not be the same.
      return new Operand.Named("at " + token.position(), InRetry.SAME);
    }
    boolean generates =
        LibraryName.SQL_CLOCK_FUNCTION.matches(token.name())
            || LibraryName.SQL_RANDOM_FUNCTION.matches(token.name());
    return new Operand.Named(
        token.text().toLowerCase(Locale.ROOT), generates ? InRetry.NEW : InRetry.SAME);
  }

  private Operand ofInserted(Token column) {
    Tokens value = inserted.get(column.name());
    return value == null
        ? new Operand.Named("excluded." + column.name(), InRetry.SAME)
        : new SqlOperands(parameters, Map.of()).of(value);
  }
}
