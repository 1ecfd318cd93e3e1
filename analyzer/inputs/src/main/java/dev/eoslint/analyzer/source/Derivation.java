package dev.eoslint.analyzer.source;

/**
 * A computation that depends on the content of one file alone, such as parsing it. {@link
 * SourceTree#derived} keeps the result until the file changes, so an implementation is a constant
 * or a record, and neither it nor its result refers to a tree.
 */
@FunctionalInterface
public interface Derivation<T> {

  /** Computes the result. */
  T from(SourceFile file, SourceText text);

  /**
   * A derivation whose results are cheap to compare. An edit that leaves the result equal does not
   * affect those who asked for it.
   */
  @FunctionalInterface
  interface Summary<T> extends Derivation<T> {}
}
