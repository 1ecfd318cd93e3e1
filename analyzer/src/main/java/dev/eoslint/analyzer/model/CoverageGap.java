package dev.eoslint.analyzer.model;

import java.util.Comparator;

/**
 * Something that may bear on delivery guarantees and was not checked.
 *
 * @param site the place, or the start of the file if no better place is known
 * @param kind the cause
 * @param reason one sentence: what was not checked, and why
 * @param remedy one sentence: what would close the gap
 */
public record CoverageGap(Site site, Kind kind, String reason, String remedy)
    implements Comparable<CoverageGap> {
  private static final Comparator<CoverageGap> ORDER =
      Comparator.comparing(CoverageGap::site)
          .thenComparing(CoverageGap::kind)
          .thenComparing(CoverageGap::reason)
          .thenComparing(CoverageGap::remedy);

  @Override
  public int compareTo(CoverageGap other) {
    return ORDER.compare(this, other);
  }

  /** The causes of gaps. Later releases may add more. */
  public enum Kind {
    /** Kafka is used through a framework that no dialect models. */
    UNSUPPORTED_FRAMEWORK,
    /** Kafka is used from a language other than Java. */
    UNSUPPORTED_LANGUAGE,
    /** An entry point leads to more code than its budget covers. */
    BUDGET_EXHAUSTED,
    /** The factory that creates a client or listener container is missing or ambiguous. */
    UNRESOLVED_FACTORY,
    /** A file is malformed, inaccessible or past a limit. */
    UNREADABLE_FILE,
    /** A rule or the analysis failed because of a bug in eoslint. */
    INTERNAL_ERROR
  }
}
