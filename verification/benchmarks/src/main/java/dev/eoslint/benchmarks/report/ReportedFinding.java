package dev.eoslint.benchmarks.report;

import java.util.List;

/**
 * A finding as the report has it.
 *
 * @param repository the repository it is in
 * @param rule the name of the rule
 * @param severity the word of the severity
 * @param confidence the word of the confidence
 * @param message the message
 * @param place where it is reported
 * @param related the other places that the report shows with it
 * @param evidence its evidence class; empty if it has none
 * @param lowered whether it is an info that is a warning in strict mode
 * @param labelled the related places without the steps of its path
 */
public record ReportedFinding(
    String repository,
    String rule,
    String severity,
    String confidence,
    String message,
    Place place,
    List<Place> related,
    String evidence,
    boolean lowered,
    List<RelatedPlace> labelled) {

  public ReportedFinding {
    related = List.copyOf(related);
    labelled = List.copyOf(labelled);
  }

  /** Creates a finding without an evidence class. */
  public ReportedFinding(
      String repository,
      String rule,
      String severity,
      String confidence,
      String message,
      Place place,
      List<Place> related) {
    this(repository, rule, severity, confidence, message, place, related, "", false, List.of());
  }

  /** Returns whether it is an error or a warning in strict mode. */
  public boolean failsStrictRun() {
    return lowered || !severity.equals("info");
  }

  /** Returns the file and the first line. */
  public String where() {
    return place.where();
  }
}
