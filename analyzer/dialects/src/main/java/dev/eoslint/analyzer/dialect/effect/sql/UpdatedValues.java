package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** Reads which constants an {@code UPDATE} gives to its columns. */
public final class UpdatedValues {

  private UpdatedValues() {}

  /**
   * Returns the columns that a statement sets, each with its value if that is a text, a boolean or
   * an enum constant. Any other statement has none.
   *
   * @param parameters gives the constant of a placeholder, by its name or its position from 1
   */
  public static Map<String, Optional<String>> of(
      String sql, Function<String, Optional<String>> parameters) {
    Tokens tokens = Tokens.of(Tokenizer.tokens(sql));
    OptionalInt set = tokens.find("SET", 1);
    Map<String, Optional<String>> values = new LinkedHashMap<>();
    if (!tokens.isWord(0, "UPDATE") || set.isEmpty()) {
      return values;
    }
    int position = 0;
    int end = tokens.findAny(Update.AFTER_ASSIGNMENTS, set.getAsInt());
    for (Tokens assignment : tokens.between(set.getAsInt() + 1, end).split(",")) {
      if (!assignment.isSymbol(1, "=") || !assignment.get(0).isWord()) {
        return Map.of();
      }
      position += assignment.questionMarks();
      values.put(
          assignment.get(0).name(),
          assignment.size() == 3
              ? valueOf(assignment.get(2), position, parameters)
              : Optional.empty());
    }
    return values;
  }

  /**
   * Returns the constant that a token stands for; a question mark is the parameter at {@code
   * position}.
   */
  static Optional<String> valueOf(
      Token value, int position, Function<String, Optional<String>> parameters) {
    if (value.kind() == Token.Kind.PARAMETER) {
      return value.parameter(position).flatMap(parameters);
    } else if (value.is("true") || value.is("false")) {
      return Optional.of(value.name());
    }
    boolean ofEnum =
        value.isWord()
            && !value.qualifier().isEmpty()
            && value.spelling().equals(value.spelling().toUpperCase(Locale.ROOT))
            && !value.text().equals(value.text().toUpperCase(Locale.ROOT));
    return ofEnum ? Optional.of(value.spelling()) : value.content();
  }
}
