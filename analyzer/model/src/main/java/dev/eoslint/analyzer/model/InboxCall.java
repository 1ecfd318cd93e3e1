package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.model.Precondition.Need;
import java.util.List;
import java.util.Optional;

/**
 * How a listener would call the {@link InboxClass}, in the names of its code.
 *
 * @param method the method that makes the call, which holds all writes and sends
 * @param field the field for the inbox in the class of that method
 * @param outcome a free name for the outcome
 * @param decidesSends whether a send may depend on what the database answers
 * @param joins whether a transaction of the database is open around the method
 * @param senders the methods that the work calls, and that also send
 * @param apart the method in which a write leaves the caller's transaction, if one does
 * @param accesses where the code of the project reads or writes the database for the listener
 */
@Internal
public record InboxCall(
    InboxClass type,
    String method,
    Field field,
    Id id,
    String outcome,
    boolean decidesSends,
    boolean joins,
    List<String> senders,
    Optional<String> apart,
    List<Need> needs,
    List<Site> accesses) {

  /** Returns whether the call would cover the access of the database at this place. */
  public boolean covers(Site place) {
    return accesses.contains(place)
        && needs.stream().noneMatch(need -> need.answer() == Precondition.Answer.FAILS);
  }

  /** A field, which may have to be added. */
  public record Field(String name, boolean exists) {}

  /**
   * The id of the record.
   *
   * @param code its expression; empty if the code offers none
   * @param parameter the declaration of a parameter that the listener has to add for it
   * @param batch whether the listener gets many records
   * @param loop the head of a loop over them, if the work is in none yet
   */
  public record Id(
      Optional<FixContext.EventId> code,
      Optional<String> parameter,
      boolean batch,
      Optional<String> loop) {}
}
