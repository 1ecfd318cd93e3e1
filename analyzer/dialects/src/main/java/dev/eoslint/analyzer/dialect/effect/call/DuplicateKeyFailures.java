package dev.eoslint.analyzer.dialect.effect.call;

import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.HIBERNATE;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.HIBERNATE_5;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.JDBC;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.JDBC_OF_POSTGRESQL;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.MONGODB;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.MONGODB_COMMAND;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.SPRING;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.SPRING_DATA_JDBC_3;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.SPRING_JPA;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.SQL_LIBRARY;
import static dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure.caughtAs;

import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the exception that the handlers around a write get for a duplicate key: the client's own,
 * or the one into which Spring has translated it.
 *
 * <p>Source: the runs of {@code verification/store-proofs}.
 */
record DuplicateKeyFailures(Invocation write) {

  /** Returns the classes whose handlers catch the failure. */
  List<String> of(StoreClient client) {
    return switch (client) {
      case SQL -> ofSql();
      case HIBERNATE -> ofHibernate();
      case DATA_JDBC -> ofDataJdbc();
      case MONGODB -> ofMongoDb();
      case CASSANDRA, OTHER ->
          isOfSpring() ? caughtAs(SPRING, SPRING_DATA_JDBC_3) : DuplicateKeyFailure.ofAnyClient();
    };
  }

  private List<String> ofSql() {
    if (isOfSpring() || (isIn("org.jooq.") && shows(StoreSetup::translatesJooq))) {
      return caughtAs(SPRING);
    } else if (isIn("java.sql.")) {
      return caughtAs(shows(StoreSetup::isPostgresql) ? JDBC_OF_POSTGRESQL : JDBC);
    }
    return caughtAs(SPRING, SQL_LIBRARY, JDBC_OF_POSTGRESQL);
  }

  /** An insert that waits for the commit fails there, where Spring's manager translates it. */
  private List<String> ofHibernate() {
    DuplicateKeyFailure own = shows(StoreSetup::hasHibernate5) ? HIBERNATE_5 : HIBERNATE;
    if (isOfSpring()) {
      return caughtAs(SPRING_JPA);
    } else if (write.method().equals("executeUpdate") || flushes()) {
      return ofDriver(own, SPRING_JPA);
    }
    return shows(StoreSetup::insertsOnlyAtCommit)
        ? caughtAs(SPRING_JPA)
        : caughtAs(own, SPRING_JPA);
  }

  private List<String> ofDataJdbc() {
    if (shows(StoreSetup::wrapsFailedSave)) {
      return caughtAs(SPRING_DATA_JDBC_3);
    }
    return shows(setup -> setup.boot().isPresent())
        ? caughtAs(SPRING)
        : caughtAs(SPRING, SPRING_DATA_JDBC_3);
  }

  private List<String> ofMongoDb() {

    DuplicateKeyFailure own = write.method().startsWith("findOneAnd") ? MONGODB_COMMAND : MONGODB;
    if (isOfSpring()) {
      return caughtAs(SPRING);
    }
    return isIn("com.mongodb.") ? ofDriver(own, SPRING) : caughtAs(SPRING, own);
  }

  /** Spring translates an exception only when it leaves a class with {@code @Repository}. */
  private List<String> ofDriver(DuplicateKeyFailure own, DuplicateKeyFailure translated) {
    List<CallStack.Enclosing> levels = CallStack.around(write.site(), write.frame());
    List<TypeSymbol> owners = levels.stream().map(level -> level.method().owner()).toList();
    int leaves =
        owners.stream()
                .filter(DuplicateKeyFailures::isRepository)
                .findFirst()
                .map(owners::lastIndexOf)
                .orElse(-1)
            + 1;
    if (leaves == 0) {
      return caughtAs(own);
    } else if (levels.subList(0, leaves).stream().noneMatch(DuplicateKeys::expectsFailure)) {
      return caughtAs(translated);
    }
    return levels.subList(leaves, levels.size()).stream().anyMatch(DuplicateKeys::expectsFailure)
        ? caughtAs(own, translated)
        : caughtAs(own);
  }

  private static boolean isRepository(TypeSymbol type) {
    return type.declaration().annotation("Repository").isPresent();
  }

  private boolean flushes() {
    return write.frame().entered().stream()
        .flatMap(method -> method.find(Expression.Call.class))
        .anyMatch(call -> call.name().equals("flush"));
  }

  /** Returns whether the client is a template or a repository of Spring. */
  private boolean isOfSpring() {
    return Stream.concat(
            Stream.of(write.typeName()),
            write.type().flatMap(JavaType::symbol).stream()
                .flatMap(type -> type.superTypeNames().stream()))
        .anyMatch(name -> name.startsWith("org.springframework."));
  }

  private boolean isIn(String prefix) {
    return write.typeName().startsWith(prefix);
  }

  private boolean shows(Predicate<StoreSetup> fact) {
    return StoreSetup.shows(fact, write);
  }
}
