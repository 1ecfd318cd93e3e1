package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * A lookup of a transaction manager that fails, or that finds Kafka's instead of the database's.
 *
 * @param site the annotation or injection point. For the beans of a library, it is the manager or
 *     setting that breaks their lookup
 * @param name the bean that is asked for; empty for a lookup by type
 * @param followed whether it was met in a listener or on the way to a send
 * @param unread what may declare a further manager but was not read, as a noun phrase
 */
public record ManagerLookup(
    Site site,
    Seeker seeker,
    Optional<String> name,
    Result result,
    TransactionManagers managers,
    boolean followed,
    Optional<String> unread) {

  /** Who asks for the manager. */
  public enum Seeker {
    /** {@code @Transactional}. */
    ANNOTATION,
    /** The repositories of Spring Data JPA or JDBC. */
    REPOSITORIES,
    /** An injected {@code PlatformTransactionManager}. */
    INJECTION,
    /** An injected {@code TransactionTemplate}, which Boot only creates on a single manager. */
    TEMPLATE,
    /** Boot's configuration of jOOQ. */
    JOOQ;

    /** Returns whether a failed lookup keeps the application from starting. */
    public boolean asksAtStartup() {
      return this != ANNOTATION && this != REPOSITORIES;
    }
  }

  /** What the lookup finds. */
  public enum Result {
    MISSING,
    AMBIGUOUS,
    KAFKA
  }

  /** Returns this lookup as one that was met in a listener or on the way to a send. */
  public ManagerLookup asFollowed() {
    return new ManagerLookup(site, seeker, name, result, managers, true, unread);
  }

  /** Returns the hazard of a lookup that throws, or that no particular write depends on. */
  public DeliveryHazard asHazard() {
    return seeker == Seeker.ANNOTATION && name.isEmpty()
        ? new DeliveryHazard.UnnamedManager(site, Optional.empty(), Optional.of(this))
        : new DeliveryHazard.UnfitManager(this);
  }
}
