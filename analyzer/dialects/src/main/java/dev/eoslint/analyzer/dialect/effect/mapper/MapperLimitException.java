package dev.eoslint.analyzer.dialect.effect.mapper;

/** A mapper file exceeds a limit. */
final class MapperLimitException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  MapperLimitException(String limit) {
    super("The mapper file " + limit + " and was not analyzed.");
  }
}
