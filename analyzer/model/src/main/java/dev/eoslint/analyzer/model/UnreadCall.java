package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * Code in a Kafka transaction that was not followed, and that may have an effect.
 *
 * @param reason a sentence on why it was not followed
 * @param inProcess whether its receiver and its use show it to read, compute or fill memory
 * @param transactions the begins of the transactions around it, as far as they are known
 * @param libraryClass the class outside the sources that it is made on
 */
public record UnreadCall(
    Site site,
    String reason,
    String remedy,
    boolean inProcess,
    List<Site> transactions,
    Optional<String> libraryClass) {

  /** Copies the begins. */
  public UnreadCall {
    transactions = List.copyOf(transactions);
  }

  /** Returns the same call in the transactions that have these begins. */
  public UnreadCall in(List<Site> begins) {
    return new UnreadCall(site, reason, remedy, inProcess, begins, libraryClass);
  }
}
