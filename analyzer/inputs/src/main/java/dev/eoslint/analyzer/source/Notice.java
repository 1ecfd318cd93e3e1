package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Site;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Something that the run has to tell beside its findings: a file that could not be read, a
 * construct that was given up.
 *
 * @param level whether the analysis is incomplete because of it
 * @param site the place; the start of the file when no better place is known
 * @param message one full sentence without line breaks
 * @param isFault whether the cause is a bug in eoslint rather than the input
 * @param isProminent whether it is a note that even the reports without other notes show
 */
@Api
public record Notice(
    Level level, @Api Site site, @Api String message, boolean isFault, boolean isProminent)
    implements Comparable<Notice> {

  private static final String PLEASE_REPORT = "Please report this fault of eoslint.";

  private static final Comparator<Notice> ORDER =
      Comparator.comparing(Notice::site)
          .thenComparing(Notice::level)
          .thenComparing(Notice::message);

  /** Creates a notice that is not prominent. */
  public Notice(Level level, Site site, String message, boolean isFault) {
    this(level, site, message, isFault, false);
  }

  /** Creates a notice about the input. */
  public Notice(Level level, Site site, String message) {
    this(level, site, message, false);
  }

  /** Returns a note that the user must not miss. */
  public static Notice prominent(Site site, String message) {
    return new Notice(Level.NOTE, site, message, false, true);
  }

  /**
   * Returns a notice of a fault of the analysis itself.
   *
   * @param consequence what was being done and is incomplete now: the start of a sentence
   */
  public static Notice ofFault(Site site, String consequence, Throwable fault) {
    String place =
        Arrays.stream(fault.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("dev.eoslint."))
            .findFirst()
            .map(frame -> " at " + frame)
            .orElse("");
    return new Notice(
        Level.INCOMPLETE,
        site,
        "%s: %s%s. %s".formatted(consequence, fault.getClass().getName(), place, PLEASE_REPORT),
        true);
  }

  /** Orders by path, position, level and message. */
  @Override
  public int compareTo(Notice other) {
    return ORDER.compare(this, other);
  }

  /** What a notice means for the result. */
  public enum Level {
    /** Something that matters was not analysed: the run is incomplete. */
    INCOMPLETE,
    /** Worth knowing; nothing is lost. */
    NOTE
  }
}
