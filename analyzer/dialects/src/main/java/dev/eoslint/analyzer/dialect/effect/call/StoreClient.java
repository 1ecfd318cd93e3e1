package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.facts.Rejection.Aftermath;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.stream.Stream;

/**
 * The clients that differ in how they reject a duplicate key.
 *
 * <p>Source: the runs of {@code verification/store-proofs}.
 */
public enum StoreClient {
  /** JDBC itself, or a library that only runs statements on it. */
  SQL,
  HIBERNATE,
  DATA_JDBC,
  MONGODB,
  CASSANDRA,
  OTHER;

  /** Returns the client of a call to a store without SQL. */
  public static StoreClient ofDocuments(Invocation call) {
    return call.typeName().contains(".mongodb.") ? MONGODB : OTHER;
  }

  /** Returns the client that a type of Spring Data belongs to, by its qualified name. */
  public static StoreClient ofSpringData(String type) {
    String prefix = "org.springframework.data.";
    return type.startsWith(prefix)
        ? ofSpringDataModule(type.substring(prefix.length()).split("\\.", -1)[0])
        : OTHER;
  }

  /** Returns the client of a module of Spring Data, such as {@code jdbc}. */
  static StoreClient ofSpringDataModule(String module) {
    return switch (module) {
      case "mongodb" -> MONGODB;
      case "cassandra" -> CASSANDRA;
      case "jdbc", "r2dbc", "relational" -> DATA_JDBC;
      default -> OTHER;
    };
  }

  public static StoreClient ofStatement(Invocation call) {
    boolean declared =
        annotationsOf(call, "Query").anyMatch(query -> query.member("nativeQuery").isPresent())
            || annotationsOf(call, "NativeQuery").findAny().isPresent();
    return declared || call.typeName().endsWith(".persistence.Query") ? HIBERNATE : SQL;
  }

  /** Returns what a write through this client meets if a unique key has its value already. */
  public SecondRun.Conflict conflict(SecondRun.OtherKey key, Invocation write) {
    return DuplicateKeys.conflict(
        key, new Rejection(new DuplicateKeyFailures(write).of(this), aftermath(write)), write);
  }

  /** Returns whether a failed {@code write} marks the transaction around it for rollback. */
  public boolean marksRollbackOnly(Invocation write) {
    return aftermath(write) == Aftermath.ROLLBACK_ONLY;
  }

  private Aftermath aftermath(Invocation write) {
    if (annotationsOf(write, "Transactional")
        .anyMatch(own -> own.member("propagation").isPresent())) {
      // The method of a repository can have a transaction of its own.
      return Aftermath.NONE;
    }
    return switch (this) {
      case SQL ->
          StoreSetup.shows(StoreSetup::refusesStatementsAfterFailure, write)
              ? Aftermath.REFUSES_STATEMENTS
              : Aftermath.NONE;
      case HIBERNATE -> Aftermath.ROLLBACK_ONLY;
      // A repository joins the transaction, and a template only runs its statement.
      case DATA_JDBC ->
          write.typeName().contains(".JdbcAggregate")
              ? SQL.aftermath(write)
              : Aftermath.ROLLBACK_ONLY;
      case MONGODB ->
          StoreSetup.shows(StoreSetup::hasMongoTransactions, write)
                  && !write.typeName().startsWith("com.mongodb.")
              ? Aftermath.ROLLBACK_ONLY
              : Aftermath.NONE;
      case CASSANDRA, OTHER -> Aftermath.NONE;
    };
  }

  private static Stream<Annotation> annotationsOf(Invocation call, String simpleName) {
    return call.type().flatMap(JavaType::symbol).stream()
        .flatMap(type -> type.methods(call.method(), call.arguments().size()).stream())
        .flatMap(MethodSymbol::annotationsWithOwner)
        .filter(annotation -> annotation.simpleName().equals(simpleName));
  }
}
