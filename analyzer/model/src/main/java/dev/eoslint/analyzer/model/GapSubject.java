package dev.eoslint.analyzer.model;

/**
 * What a verdict's gap is about. With its place, that identifies the gap to code, since its texts
 * are for people and may be masked.
 */
public sealed interface GapSubject {

  /** The subject of most gaps. */
  GapSubject CODE = new Code();

  /** The code at the gap's place. */
  record Code() implements GapSubject {}

  /** The value of a client's key. */
  record Setting(String key) implements GapSubject {}

  /** The coverage gaps of one kind at the same place, which the verdict repeats. */
  record Repeated(CoverageGap.Kind kind) implements GapSubject {}
}
