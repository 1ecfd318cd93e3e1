package dev.eoslint.analyzer.frontend.java.scan;

import java.util.List;
import java.util.Set;

/**
 * What the tokens of a file show of its declarations: enough to tell whether it is worth parsing.
 * Of broken code it is an estimate.
 *
 * @param preamble package and imports
 * @param types the top-level and member types, in order
 * @param bodies the opening tokens of the bodies of their methods, constructors and initialisers
 */
public record Outline(Preamble preamble, List<Header> types, Set<Integer> bodies) {

  /** Copies the collections. */
  public Outline {
    types = List.copyOf(types);
    bodies = Set.copyOf(bodies);
  }

  /**
   * The head of a type's declaration.
   *
   * @param name its simple name
   * @param superTypes the simple names of what it extends and implements
   */
  public record Header(String name, List<String> superTypes) {

    /** Copies the names. */
    public Header {
      superTypes = List.copyOf(superTypes);
    }
  }

  /** Returns the outline of any tokens, in time linear in their number. */
  public static Outline of(Tokens tokens) {
    return new OutlineReader(tokens).read();
  }
}
