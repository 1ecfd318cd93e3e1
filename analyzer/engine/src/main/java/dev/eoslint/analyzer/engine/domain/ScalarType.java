package dev.eoslint.analyzer.engine.domain;

/**
 * The Java type of a scalar. Scalars are kept as texts, and {@code 1 + 1} is not {@code "1" + 1}.
 */
public enum ScalarType {
  /** A boolean, a class, or a value from outside that no declaration has typed yet. */
  UNSTATED,
  TEXT,
  CHAR,
  /** An {@code int} or a narrower number. */
  INT,
  LONG,
  /** A {@code float} or a {@code double}, with which nothing is computed. */
  FLOATING;

  /** Returns the one for the simple name of a Java type. */
  public static ScalarType of(String name) {
    return switch (name) {
      case "String" -> TEXT;
      case "char", "Character" -> CHAR;
      case "int", "Integer", "short", "Short", "byte", "Byte" -> INT;
      case "long", "Long" -> LONG;
      case "float", "Float", "double", "Double" -> FLOATING;
      default -> UNSTATED;
    };
  }

  public static ScalarType of(AbstractValue value) {
    return value instanceof AbstractValue.Scalar scalar
        ? scalar.type()
        : value
            .typeIfOpaque()
            .filter(type -> type.arrayDepth() == 0)
            .map(type -> of(type.simpleName()))
            .orElse(UNSTATED);
  }

  public boolean isNumeric() {
    return this != UNSTATED && this != TEXT;
  }
}
