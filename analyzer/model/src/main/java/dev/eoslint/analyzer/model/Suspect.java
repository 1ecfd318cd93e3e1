package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * A place where a pipeline could lose or repeat a record, and what has become of that suspicion.
 *
 * @param name the call or handler, for people
 * @param reason full sentences: why it has this outcome, and for a call what it is taken to do
 * @param evidence the class of the loss that is reported here, if it has one
 * @param form what stands in the source
 */
public record Suspect(
    Site site,
    Kind kind,
    String name,
    Outcome outcome,
    String reason,
    Optional<EvidenceClass> evidence,
    Form form) {

  /** What makes the place suspect. Later releases may add more. */
  public enum Kind {
    /** A {@code catch} or a recovering operator. */
    HANDLER("handler"),
    /** A send or an asynchronous request, whose outcome only its future tells. */
    DROPPED_RESULT("future"),
    /** Work that another thread does. */
    HAND_OFF("hand-off"),
    /** A record that is put into a queue or a reactive sink. */
    QUEUE("queue"),
    /** A record that is put into any other collection that outlives it. */
    BUFFER("buffer"),
    /** A commit or an acknowledgment. */
    COMMIT("commit"),
    /** A call that leaves the sources. */
    CALL("call"),
    /** Any other place that the search blames for a loss or a duplicate. */
    COUNTEREXAMPLE("counterexample");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    /** Returns what people call it. */
    public String label() {
      return label;
    }
  }

  /** What stands at the place. Later releases may add more. */
  public enum Form {
    CALL,
    CATCH_BLOCK,
    /** Code that a response or a listener tells of the failed items of a bulk write. */
    FAILED_ITEMS
  }

  /** What was decided. Later releases may add more. */
  public enum Outcome {
    /** A finding has the place as its location or as a related one. */
    REPORTED("reported"),
    /** The finding of another rule names its cause. */
    SAME_CAUSE("same cause"),
    /** A search that finished has reached it and found no harm. */
    REFUTED("refuted"),
    /** One of the listed exemptions holds. */
    EXEMPT("exempt"),
    /** It is a call, whose repetition the rules on effects judge. */
    WORK("work");

    private final String label;

    Outcome(String label) {
      this.label = label;
    }

    /** Returns what people call it. */
    public String label() {
      return label;
    }
  }
}
