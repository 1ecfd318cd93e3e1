package dev.eoslint.analyzer.dialect.effect.condition;

/** What a write does to one column or field. */
public record Change(Kind kind, Operand value) {

  public static final Change COUNTED = new Change(Kind.COUNT, new Operand.Absent());
  public static final Change CLEARED = new Change(Kind.SET, new Operand.Absent());
  public static final Change UNKNOWN = new Change(Kind.UNKNOWN, new Operand.Absent());

  /** How the new content follows from the value. */
  public enum Kind {
    /** It is the value. */
    SET,
    /** It is the greater of the value and the old content. */
    RAISE,
    /** It is the lesser of the two. */
    LOWER,
    /** It is a collection that holds the value. */
    ADD,
    /** It is a collection without the value. */
    REMOVE,
    /** It is calculated from the old content, and differs from that. */
    COUNT,
    UNKNOWN
  }
}
