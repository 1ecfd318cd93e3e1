package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Sink;
import java.util.List;

/** The harm that all runs of a program did: at most one loss and one duplicate for each sink. */
public record Observation(List<Harm> harms) {

  /**
   * A loss or a duplicate.
   *
   * @param evidence the events and the first fault that shows it
   */
  public record Harm(String sink, Sink.Kind kind, boolean loss, String evidence) {

    /** An at-least-once resend to a plain topic is ordinary. */
    public boolean harmful() {
      return loss || kind != Sink.Kind.TOPIC;
    }

    @Override
    public String toString() {
      return sink + (loss ? " loses " : " doubles ") + evidence;
    }
  }

  public Observation {
    harms = List.copyOf(harms);
  }

  public boolean harmful() {
    return harms.stream().anyMatch(Harm::harmful);
  }
}
