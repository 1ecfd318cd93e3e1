package dev.eoslint.differential.protocol;

import java.io.IOException;

/** Stands in for a library whose sources eoslint does not see. A run can make its calls fail. */
public final class Catalog {
  private Catalog() {}

  public static String describe(String item) {
    if (Run.current().failureAt(Failure.APPLICATION).isPresent()) {
      throw new IllegalArgumentException("Unknown item " + item);
    }
    return item;
  }

  public static String load(String item) throws IOException {
    if (Run.current().failureAt(Failure.APPLICATION).isPresent()) {
      throw new IOException("Cannot read " + item);
    }
    return item;
  }
}
