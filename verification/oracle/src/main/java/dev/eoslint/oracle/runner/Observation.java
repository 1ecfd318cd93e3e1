package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Sink;
import java.util.List;
import java.util.stream.Stream;

/** The harm that all runs of a program did: at most one loss and one duplicate for each sink. */
public record Observation(List<Harm> harms) {

  /**
   * A loss or a duplicate.
   *
   * @param evidence the events and the first fault that shows it
   * @param places the lines of the sink's calls and of the steps at which a fault causes it, as
   *     {@code File.java:12}
   * @param pastRetries whether it takes a failure that outlasts the retries of a handler that skips
   */
  public record Harm(
      String sink,
      Sink.Kind kind,
      boolean loss,
      String evidence,
      List<String> places,
      boolean pastRetries) {
    public Harm {
      places = List.copyOf(places);
    }

    /** Adds a later run with the same harm. One within the retries replaces one past them. */
    Harm and(Harm later) {
      if (pastRetries != later.pastRetries) {
        return pastRetries ? later : this;
      }
      List<String> both =
          Stream.concat(places.stream(), later.places.stream()).distinct().sorted().toList();
      return new Harm(sink, kind, loss, evidence, both, pastRetries);
    }

    /** An at-least-once resend to a plain topic is ordinary, and so is a skip after retries. */
    public boolean harmful() {
      return !pastRetries && (loss || kind != Sink.Kind.TOPIC);
    }

    @Override
    public String toString() {
      return sink
          + (loss ? " loses " : " doubles ")
          + evidence
          + (pastRetries ? ", past the retries" : "");
    }
  }

  public Observation {
    harms = List.copyOf(harms);
  }

  public boolean harmful() {
    return harms.stream().anyMatch(Harm::harmful);
  }
}
