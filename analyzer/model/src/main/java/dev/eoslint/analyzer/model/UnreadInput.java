package dev.eoslint.analyzer.model;

/**
 * Something that a place depends on, and that the analysis could not read.
 *
 * @param place the listener, send, call or setting that depends on it
 * @param origin where the project's own code or settings name it
 */
public record UnreadInput(Site place, Kind kind, String name, Site origin) {

  /** What the name stands for. If a place depends on several inputs, the first kind explains it. */
  public enum Kind {
    /** A class that creates a consumer factory or a container factory. */
    CONSUMER_SETUP,
    /** A class that creates a transactional template or producer factory. */
    PRODUCER_SETUP,
    /** The bean of a container factory whose consumer settings were not found. */
    CONTAINER_FACTORY,
    /** A class that is called while a record is processed or sent. */
    CALLED_CLASS,
    /** A method with an effect whose repetition is undecided. */
    METHOD,
    FILE,
    VARIABLE
  }

  /** Creates an input that the place itself names. */
  public UnreadInput(Site place, Kind kind, String name) {
    this(place, kind, name, place);
  }

  /** Returns the same input for another place that depends on it. */
  public UnreadInput at(Site other) {
    return new UnreadInput(other, kind, name, origin);
  }
}
