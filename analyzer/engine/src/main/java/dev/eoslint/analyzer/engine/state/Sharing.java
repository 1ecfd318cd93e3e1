package dev.eoslint.analyzer.engine.state;

/**
 * The escape level of a heap object: which code can change its fields without the interpreter
 * noticing.
 */
public enum Sharing {
  NONE,
  /** The project's code, in the fields that it assigns somewhere. */
  SHARED,
  /** A library too, in any field that is not final. */
  EXPOSED
}
