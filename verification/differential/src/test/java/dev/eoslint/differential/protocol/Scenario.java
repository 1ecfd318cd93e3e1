package dev.eoslint.differential.protocol;

import java.util.Optional;

/**
 * The circumstances of one run.
 *
 * @param lenient whether a call in the wrong state is only observed, and throws nothing
 * @param instance which instance of the application it is, for its environment
 */
record Scenario(
    Input input,
    Optional<Injection> injection,
    boolean overlapping,
    boolean lenient,
    int instance) {
  /** A failure at one of the calls that can fail, counted from zero. */
  record Injection(int call, Failure failure) {}

  /** The arguments of a program: batches, with commas between their items. */
  enum Input {
    SMALL("1,2", "3", "4"),
    LARGE("1,2,3", "4,5,6,7", "8,9", "10"),
    EVEN("1,2", "3,4", "5,6"),
    NOTHING(),
    ONE_ITEM("1"),
    EMPTY_BATCH("1", "", "2"),
    EMPTY_FIRST_BATCH("", "1"),
    FILTERED_ITEM("1,-2", "3"),
    MALFORMED_ITEM("1,?", "2", "3"),
    MANY_BATCHES("1", "2", "3", "4", "5", "6");

    private final String batches;

    Input(String... batches) {
      this.batches = String.join(";", batches);
    }

    String[] arguments() {
      return batches.isEmpty() ? new String[0] : batches.split(";");
    }

    /** Returns whether it has several batches, and nothing unusual in them. */
    boolean isOrdinary() {
      return this == SMALL || this == LARGE || this == EVEN;
    }
  }

  static Scenario of(Input input, boolean lenient) {
    return new Scenario(input, Optional.empty(), false, lenient, 1);
  }

  Scenario with(Injection failure) {
    return new Scenario(input, Optional.of(failure), overlapping, lenient, instance);
  }

  Scenario withOverlap() {
    return new Scenario(input, injection, true, lenient, instance);
  }

  Scenario inSecondInstance() {
    return new Scenario(input, injection, overlapping, lenient, 2);
  }
}
