package dev.eoslint.analyzer.checker.value;

import dev.eoslint.analyzer.checker.program.Exceptions;
import java.util.Collections;
import java.util.List;

/**
 * An exception.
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

  public boolean is(String type) {
    return types.contains(type);
  }

  public boolean isAnyOf(List<String> others) {
    return !Collections.disjoint(types, others);
  }
}
