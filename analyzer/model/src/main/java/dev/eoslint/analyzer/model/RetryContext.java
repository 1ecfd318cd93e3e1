package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Map;

/**
 * What a fix that makes a flow retry has to allow for.
 *
 * @param compensations the requests that a catch block may undo
 * @param handlersInLoops the catch blocks in a loop whose earlier rounds a retry would repeat
 * @param removals for each lookup that finds nothing in a retry, the call that has removed its
 *     entry
 * @param outerHandlers for a catch block, one around it that would swallow what it rethrows
 * @param failureEvents for a catch block, a send that tells of a failure and that a rethrow would
 *     abort
 */
public record RetryContext(
    List<Compensation> compensations,
    List<Site> handlersInLoops,
    Map<Site, Site> removals,
    Map<Site, Site> outerHandlers,
    Map<Site, Site> failureEvents) {
  public static final RetryContext NONE =
      new RetryContext(List.of(), List.of(), Map.of(), Map.of(), Map.of());

  /**
   * A request, and another to the same client that a catch block around it makes before it
   * rethrows.
   */
  public record Compensation(Effect request, Site undo) {}
}
