package dev.eoslint.analyzer.model;

/** How sure the value of a setting is, from the strongest to the weakest. */
public enum Certainty {
  PROVEN,
  /** It holds under assumptions that a finding or verdict has to state. */
  ASSUMED,
  /** Only a search of the application for the key shows it. */
  SEARCHED,
  UNKNOWN
}
