package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * The transaction managers of a Spring application: those that it declares, and Spring Boot's.
 *
 * @param application the root of its module
 * @param severalDatabases whether it declares more than one of what the store's manager is built on
 */
public record TransactionManagers(
    String application, List<Bean> beans, Store store, boolean severalDatabases) {

  /** The name of Boot's manager for the database, which Spring Data's repositories ask for. */
  public static final String DEFAULT_NAME = "transactionManager";

  /** The name of Boot's manager for Kafka. */
  public static final String KAFKA_NAME = "kafkaTransactionManager";

  /** What a manager opens transactions on. */
  public enum Kind {
    KAFKA,
    DATABASE,
    /** A chain that begins Kafka's transaction first, and so commits it last. */
    KAFKA_AROUND_DATABASE,
    /** A chain in the other order. */
    DATABASE_AROUND_KAFKA,
    UNKNOWN
  }

  /** The access to a database for which Spring Boot has a manager. */
  public enum Store {
    JPA,
    /** Also jOOQ, MyBatis and Spring Data JDBC. */
    JDBC,
    NONE
  }

  /**
   * One manager.
   *
   * @param names its names and its qualifier
   * @param foreign whether it is known not to cover the store, as a JDBC manager does not cover JPA
   * @param declaration its bean method; empty if Spring Boot creates it
   */
  public record Bean(
      List<String> names,
      Kind kind,
      boolean foreign,
      boolean primary,
      Optional<Site> declaration) {}

  /** Copies the list. */
  public TransactionManagers {
    beans = List.copyOf(beans);
  }

  public Optional<Bean> named(String name) {
    return beans.stream().filter(bean -> bean.names().contains(name)).findFirst();
  }

  public List<Bean> of(Kind kind) {
    return beans.stream().filter(bean -> bean.kind() == kind).toList();
  }

  /** Returns the managers of a database, without those that cannot cover the store. */
  public List<Bean> ofStore() {
    return of(Kind.DATABASE).stream()
        .filter(bean -> store == Store.NONE || !bean.foreign())
        .toList();
  }

  /** Returns the managers that a lookup by type chooses from: the primary ones, or else all. */
  public List<Bean> candidates() {
    List<Bean> primary = beans.stream().filter(Bean::primary).toList();
    return primary.isEmpty() ? beans : primary;
  }

  /** Returns whether there is a relational database, and no manager but Kafka's. */
  public boolean lackDatabaseManager() {
    return store != Store.NONE && !beans.isEmpty() && of(Kind.KAFKA).equals(beans);
  }

  /**
   * Returns whether the application needs a further bean to have a declared manager for its store.
   */
  public boolean declareNoneForStore() {
    return store != Store.NONE
        && beans.stream()
            .allMatch(bean ->
                bean.kind() == Kind.KAFKA || bean.foreign() || bean.declaration().isEmpty());
  }

  /**
   * Returns whether the database's manager is Spring Boot's. Boot drops it once the application
   * declares any manager, even Kafka's.
   */
  public boolean relyOnBootForDatabase() {
    return of(Kind.DATABASE).stream().anyMatch(bean -> bean.declaration().isEmpty());
  }
}
