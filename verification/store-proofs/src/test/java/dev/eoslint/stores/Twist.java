package dev.eoslint.stores;

import dev.eoslint.stores.Surroundings.Client;
import dev.eoslint.stores.Surroundings.Decision;
import dev.eoslint.stores.Surroundings.SchemaTool;
import dev.eoslint.stores.Surroundings.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * What is unusual about a service's work, so that a transaction around it may change its effect.
 */
enum Twist {
  NO_TWIST(50),

  /** A {@code ReentrantLock} is held around a service's transaction or a template's. */
  LOCK_AROUND_TRANSACTION(3),
  SYNCHRONIZED_AROUND_TRANSACTION(1),

  /** The transaction locks the account's row, and then counts its payments to number the next. */
  ROW_LOCK(3),
  SERIALIZABLE(4),
  TWO_TRANSACTIONS(2),
  TRANSACTION_AND_WRITE(2),
  ONLY_REQUIRES_NEW(1),

  // No call of the inbox is known to suit the rest.
  ASYNCHRONOUS(1),
  SYNCHRONIZED(1),
  LOCK_IN_WORK(1),
  NO_ROLLBACK_FOR(1),
  WRITE_BEFORE_REJECTION(1),

  /** The entity is debited before the check, and is not saved if the order is declined. */
  UNSAVED_CHANGE(1),

  /** The work names the tenant, by which a routing data source chooses the database. */
  ROUTING(1),
  JDBC_MANAGER_BESIDE_JPA(1),
  REQUIRES_NEW_AND_WRITE(1);

  private final int cards;

  Twist(int cards) {
    this.cards = cards;
  }

  /** Returns the twists of 75 services, shuffled. Dealing them keeps the rare ones from missing. */
  static List<Twist> deck(Random random) {
    List<Twist> deck = new ArrayList<>();
    for (Twist twist : values()) {
      deck.addAll(Collections.nCopies(twist.cards, twist));
    }
    Collections.shuffle(deck, random);
    return deck;
  }

  /** Returns whether it lets the work read a credit and write it back beside other consumers. */
  boolean isolates() {
    return isSynchronized() || hasLock() || this == ROW_LOCK || this == SERIALIZABLE;
  }

  boolean isSynchronized() {
    return this == SYNCHRONIZED || this == SYNCHRONIZED_AROUND_TRANSACTION;
  }

  boolean hasLock() {
    return this == LOCK_IN_WORK || this == LOCK_AROUND_TRANSACTION;
  }

  /** Returns whether the listener makes a write of its own after the service has charged. */
  boolean writesInListener() {
    return this == TRANSACTION_AND_WRITE || this == REQUIRES_NEW_AND_WRITE;
  }

  boolean suits(Client client) {
    return switch (this) {
      case UNSAVED_CHANGE -> client == Client.DATA_JPA;
      case JDBC_MANAGER_BESIDE_JPA ->
          client == Client.JDBC_TEMPLATE || client == Client.JDBC_CLIENT;
      case ROW_LOCK -> client != Client.DATA_JDBC;
      case ASYNCHRONOUS,
          SYNCHRONIZED,
          LOCK_IN_WORK,
          WRITE_BEFORE_REJECTION,
          ROUTING,
          TRANSACTION_AND_WRITE,
          REQUIRES_NEW_AND_WRITE ->
          client != Client.ENTITY_MANAGER;
      default -> true;
    };
  }

  /** Returns whether the other choices make a service in which it has its meaning. */
  boolean suits(Surroundings choices) {
    if (this != NO_TWIST && (choices.mayLackManager() || choices.hasSecondDatabase())) {
      return false;
    }
    Transaction transaction = choices.transaction();
    boolean inService =
        transaction == Transaction.SERVICE || transaction == Transaction.SERVICE_WITH_NAME;
    boolean without =
        transaction == Transaction.UNANNOTATED || transaction == Transaction.PLAIN_SERVICE;
    boolean usual =
        transaction != Transaction.REQUIRES_NEW && transaction != Transaction.OTHER_THREAD;
    boolean declines = choices.decision() != Decision.ALWAYS_PAID;
    boolean rejects = choices.decision() == Decision.REJECTION;
    return switch (this) {
      case NO_TWIST -> usual;
      case LOCK_AROUND_TRANSACTION -> inService || transaction.hasTemplate();
      case SYNCHRONIZED_AROUND_TRANSACTION -> transaction == Transaction.SERVICE_TEMPLATE;
      case ROW_LOCK -> usual && choices.isTransactional() && declines;
      // The retry of a batch would repeat what a service has committed for its earlier records.
      case SERIALIZABLE ->
          inService
              ? !choices.input().isBatch()
              : transaction.isOnListener()
                  && transaction != Transaction.JTA
                  && choices.isTransactional();
      case TWO_TRANSACTIONS, TRANSACTION_AND_WRITE -> inService;
      case ONLY_REQUIRES_NEW, REQUIRES_NEW_AND_WRITE -> transaction == Transaction.REQUIRES_NEW;
      case ASYNCHRONOUS -> transaction == Transaction.OTHER_THREAD;
      case SYNCHRONIZED, LOCK_IN_WORK -> transaction == Transaction.PLAIN_SERVICE;
      case NO_ROLLBACK_FOR -> inService && rejects;
      case WRITE_BEFORE_REJECTION -> without && rejects;
      case UNSAVED_CHANGE -> without && declines;
      case ROUTING ->
          transaction == Transaction.PLAIN_SERVICE && choices.schemaTool() == SchemaTool.SCHEMA_SQL;
      case JDBC_MANAGER_BESIDE_JPA -> transaction.namesManager() && choices.isTransactional();
    };
  }
}
