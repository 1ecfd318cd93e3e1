package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * An assignment to a loaded entity in a Kafka transaction, which dirty checking writes. One that
 * adds to the old value is an {@link Effect} instead.
 *
 * @param field the entity and its field, for messages
 * @param repeatable whether a retry finds the same row and gives it the same value
 * @param ofSender whether only a send in the transaction of the database can open the Kafka
 *     transaction
 * @param transactions the begins of the transactions around it
 */
public record EntityChange(
    Site site, String field, boolean repeatable, boolean ofSender, List<Site> transactions) {

  /** Copies the begins. */
  public EntityChange {
    transactions = List.copyOf(transactions);
  }
}
