package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.model.Precondition.Need;
import java.util.List;
import java.util.Optional;

/**
 * How a listener would call the {@link InboxClass}, in the names of its code.
 *
 * @param method the method that makes the call
 * @param field the field for the inbox in the class of that method
 * @param id empty if the call cannot be given one record
 * @param outcome a free name for the outcome
 * @param joined the transaction of the database that is open at the call
 * @param obstacle why the call would change the work, or miss a write
 * @param accesses where the code of the project reads or writes the database for the listener
 */
public record InboxCall(
    InboxClass type,
    String method,
    Field field,
    Optional<Id> id,
    String outcome,
    Sends sends,
    Optional<Joined> joined,
    Optional<InboxObstacle> obstacle,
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
   * What the class makes the id from.
   *
   * @param record the variable with the record; empty if a retry gets a copy of the record, so that
   *     the user has to choose the event's own id
   * @param step a name that no other call of the listener has
   * @param receivers the methods that need a parameter for the record, outermost first
   * @param hasOtherCallers whether other code calls the last of them too
   * @param inBatch whether the call goes into a loop over the records
   * @param batchParameter what replaces the listener's list of payloads
   */
  public record Id(
      Optional<String> record,
      String step,
      List<String> receivers,
      boolean hasOtherCallers,
      boolean inBatch,
      Optional<String> batchParameter) {

    public static Id ofEvent(String step) {
      return new Id(
          Optional.empty(),
          step,
          List.of(),
          /* hasOtherCallers= */ false,
          /* inBatch= */ false,
          Optional.empty());
    }
  }

  /**
   * How the sends relate to the work.
   *
   * @param needOutcome whether one may depend on what the database answers
   * @param afterRequest whether the work makes a request, whose answer may decide on them
   * @param withinWork the methods that the work calls, and that also send
   */
  public record Sends(
      boolean needOutcome, boolean afterRequest, Sender sender, List<String> withinWork) {}

  /** Which code sends after the call. */
  public enum Sender {
    SAME_METHOD,
    CALLER,
    /** The caller of a method that returns nothing, and so needs no outcome. */
    CALLER_WITHOUT_RESULT
  }

  /**
   * A transaction that the call joins.
   *
   * @param method the method that declares it; empty for a template
   * @param rollback the attribute that it needs in order to roll back on a checked exception
   */
  public record Joined(Optional<String> method, Optional<String> rollback) {}
}
