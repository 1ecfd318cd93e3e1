package dev.eoslint.oracle.program;

import java.util.List;

/** A record of the input. Its amount is unique, so it identifies the event wherever it arrives. */
public record Event(int partition, String id, long amount) {

  public static final String TOPIC = "payments";

  /** Where Spring sends the records on which it gives up. */
  public static final String DEAD_LETTERS = TOPIC + "-dlt";

  /** Charges and refunds each occur twice in one poll of a partition, and share an offset. */
  public static final List<Event> ALL =
      List.of(
          new Event(0, "e1", 110),
          new Event(0, "e2", -120),
          new Event(0, "e3", 130),
          new Event(0, "e4", 140),
          new Event(1, "e5", -150),
          new Event(1, "e6", -160),
          new Event(1, "e7", 170));
}
