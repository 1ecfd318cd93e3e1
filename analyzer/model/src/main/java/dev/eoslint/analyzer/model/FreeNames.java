package dev.eoslint.analyzer.model;

import java.util.function.Predicate;

/** Names the variables of a {@link CandidateFix} so that they do not collide with the user's. */
public final class FreeNames {
  private FreeNames() {}

  /** Returns {@code wanted}, with a number if it is taken. */
  public static String choose(Predicate<String> isTaken, String wanted) {
    String name = wanted;
    for (int number = 2; isTaken.test(name); number++) {
      name = wanted + number;
    }
    return name;
  }
}
