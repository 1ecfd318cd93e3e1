package dev.eoslint.oracle.program;

/** How a program gets its records. */
public enum Family {
  LOOP("loop"),
  TRANSACTIONAL_LOOP("tx"),
  LISTENER("sp"),
  RELAY("out");

  private final String prefix;

  Family(String prefix) {
    this.prefix = prefix;
  }

  /** Returns how the ids of its programs begin. */
  public String prefix() {
    return prefix;
  }
}
