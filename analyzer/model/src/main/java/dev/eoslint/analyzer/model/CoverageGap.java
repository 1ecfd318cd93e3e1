package dev.eoslint.analyzer.model;

import java.util.Comparator;
import java.util.List;

/**
 * Something that may bear on delivery guarantees and was not checked.
 *
 * @param site the place, or the start of the file if no better place is known
 * @param kind the cause
 * @param reason one sentence: what was not checked, and why
 * @param remedy one sentence: what would close the gap
 * @param pipelines the ids of the pipelines in whose verdicts it is a gap, in order
 * @param uncompiled whether it is Kotlin code whose classes are missing or old
 * @param advice what the remedy says about the class path
 * @param headline whether it leaves auto-commit, isolation or the id of a transaction undecided.
 *     Such gaps come first
 */
@Api
public record CoverageGap(
    @Api Site site,
    Kind kind,
    @Api String reason,
    @Api String remedy,
    List<String> pipelines,
    boolean uncompiled,
    ClassPathAdvice advice,
    boolean headline)
    implements Comparable<CoverageGap> {
  private static final Comparator<CoverageGap> ORDER =
      Comparator.comparing((CoverageGap gap) -> !gap.headline)
          .thenComparing(CoverageGap::site)
          .thenComparing(CoverageGap::kind)
          .thenComparing(CoverageGap::reason)
          .thenComparing(CoverageGap::remedy);

  /** Copies the ids. */
  public CoverageGap {
    pipelines = List.copyOf(pipelines);
  }

  /** Creates a gap whose remedy ends with the guess of {@code advice}. */
  public CoverageGap(Site site, Kind kind, String reason, String remedy, ClassPathAdvice advice) {
    this(site, kind, reason, remedy + advice.guess(), List.of(), false, advice, false);
  }

  /** Creates a gap that is in no verdict. */
  public CoverageGap(Site site, Kind kind, String reason, String remedy) {
    this(site, kind, reason, remedy, List.of(), false, ClassPathAdvice.NONE, false);
  }

  /** Returns the same gap in the verdicts of other pipelines. */
  public CoverageGap withPipelines(List<String> ids) {
    return new CoverageGap(site, kind, reason, remedy, ids, uncompiled, advice, headline);
  }

  @Override
  public int compareTo(CoverageGap other) {
    return ORDER.compare(this, other);
  }

  /** The causes of gaps. Later releases may add more. */
  public enum Kind {
    /** Kafka is used through a framework that no dialect models. */
    UNSUPPORTED_FRAMEWORK,
    /**
     * Kafka is used from a language that is not read, or from Kotlin whose classes are missing, old
     * or unreadable.
     */
    UNSUPPORTED_LANGUAGE,
    /** An entry point leads to more code than its budget covers. */
    BUDGET_EXHAUSTED,
    /** The factory that creates a client or listener container is missing or ambiguous. */
    UNRESOLVED_FACTORY,
    /** A file is malformed, inaccessible or past a limit. */
    UNREADABLE_FILE,
    /** A rule or the analysis failed because of a bug in eoslint. */
    INTERNAL_ERROR,
    /** A poll, listener or send is in no pipeline. */
    UNREACHED_CODE,
    /** A poll or send is in a private method that nothing calls, or a listener is never started. */
    DEAD_CODE,
    /** A pipeline runs code that is not in the sources. */
    UNSEEN_CODE,
    /** The analysis of a pipeline stopped at one of its bounds. */
    ANALYSIS_LIMIT,
    /** The sources do not determine a setting that a verdict depends on. */
    UNKNOWN_SETTING,
    /** The code of a pipeline leaves its verdict open in another way. */
    UNDECIDED,
    /** The release of a framework or client is outside the range that its dialect models. */
    UNSUPPORTED_VERSION;

    /** Returns whether a gap of this kind is only reported, and fails no run with failOnGaps. */
    public boolean isAdvisory() {
      return switch (this) {
        case UNSUPPORTED_FRAMEWORK,
            UNSUPPORTED_LANGUAGE,
            UNSUPPORTED_VERSION,
            BUDGET_EXHAUSTED,
            UNRESOLVED_FACTORY,
            UNREADABLE_FILE,
            INTERNAL_ERROR ->
            false;
        case UNREACHED_CODE, DEAD_CODE, UNSEEN_CODE, ANALYSIS_LIMIT, UNKNOWN_SETTING, UNDECIDED ->
            true;
      };
    }
  }
}
