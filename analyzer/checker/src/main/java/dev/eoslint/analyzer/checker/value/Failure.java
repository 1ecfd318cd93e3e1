package dev.eoslint.analyzer.checker.value;

import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import java.util.Collections;
import java.util.List;

/**
 * An exception object of the simulated program, with the type names by which a {@code catch}
 * matches it, and its cause.
 *
 * @param types its class and super classes, by their names in the program
 */
public record Failure(List<String> types, Val cause) implements Val {
  public static Failure of(String type) {
    return of(type, NULL);
  }

  public static Failure of(String type, Val cause) {
    return new Failure(Exceptions.lineage(type), cause);
  }

  /**
   * Returns what a client throws during an outage, with the cause that it is known to wrap.
   *
   * @param arrived whether the request has reached the server, so that only its answer is missing
   */
  public static Failure ofOutage(String type, boolean arrived) {
    String cause = LibraryNames.CAUSES.meaningOf(type);
    if (cause.equals(type)) {
      return of(type);
    }
    return of(
        type, of(arrived && cause.equals("ConnectException") ? "SocketTimeoutException" : cause));
  }

  public boolean is(String type) {
    return types.contains(type);
  }

  public boolean isAnyOf(List<String> others) {
    return !Collections.disjoint(types, others);
  }
}
