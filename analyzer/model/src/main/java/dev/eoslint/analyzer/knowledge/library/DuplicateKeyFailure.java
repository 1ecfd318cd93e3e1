package dev.eoslint.analyzer.knowledge.library;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a client throws for a duplicate key. Each constant is a row of {@code
 * duplicate-key-failures} in {@code api-tables.txt}.
 */
public enum DuplicateKeyFailure {
  SPRING,
  SPRING_JPA,
  SPRING_DATA_JDBC_3,
  HIBERNATE,
  HIBERNATE_5,
  JDBC,
  JDBC_OF_POSTGRESQL,
  SQL_LIBRARY,
  MONGODB,

  MONGODB_COMMAND,
  OTHER;

  private static final Map<String, String> ROWS = ApiTables.pairs("duplicate-key-failures");

  /** Returns the classes whose handlers catch one of some failures, the thrown ones first. */
  public static List<String> caughtAs(DuplicateKeyFailure... failures) {
    return Stream.of(failures)
        .flatMap(DuplicateKeyFailure::thrown)
        .flatMap(name -> Exceptions.lineage(name).stream())
        .distinct()
        .toList();
  }

  /** Returns the classes whose handlers catch the failure of some client. */
  public static List<String> ofAnyClient() {
    return caughtAs(values());
  }

  private Stream<String> thrown() {
    String row = name().toLowerCase(Locale.ROOT).replace('_', '-');
    return Stream.of(Objects.requireNonNull(ROWS.get(row), row).split(" ", -1));
  }
}
