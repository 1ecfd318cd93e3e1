package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.OpenPlace;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What one check says of one client, transaction or call.
 *
 * @param reason a sentence with the fact behind the outcome, or with what is not known
 * @param step a sentence on what settles an item that was not checked; else empty
 * @param setAside whether the code is switched off, taken for development or excused, which a user
 *     should see
 * @param findings those that make it fail, before any is suppressed, folded or accepted
 * @param grounds what an item has passed on; only such an item has them
 * @param fixDetails the step as code, and what keeps this item and others from being checked
 * @param cureSeen whether the code of an item that was not checked visibly applies the cure, and
 *     only the proof is missing
 */
public record CheckedItem(
    MainCheck check,
    Site site,
    Outcome outcome,
    String reason,
    String step,
    boolean setAside,
    List<Finding> findings,
    Optional<PassGrounds> grounds,
    FixDetails fixDetails,
    boolean cureSeen) {

  /** How an item ends. Where environments differ, the first of these holds. */
  public enum Outcome {
    FAILED,
    NOT_CHECKED,
    /** It has failed or was not checked, and the team has chosen to live with that. */
    ACCEPTED,
    PASSED,
    NOT_APPLICABLE;

    /** Returns its name in reports, such as {@code not-checked}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Copies the findings.
   *
   * @throws IllegalArgumentException if it has passed without grounds, or has grounds and has not
   */
  public CheckedItem {
    if (grounds.isPresent() != (outcome == Outcome.PASSED)) {
      throw new IllegalArgumentException(
          "An item has grounds if and only if it has passed: " + reason);
    }
    findings = List.copyOf(findings);
  }

  /** Creates an item that has not passed. */
  public CheckedItem(
      MainCheck check,
      Site site,
      Outcome outcome,
      String reason,
      String step,
      boolean setAside,
      List<Finding> findings) {
    this(
        check,
        site,
        outcome,
        reason,
        step,
        setAside,
        findings,
        Optional.empty(),
        FixDetails.NONE,
        false);
  }

  /** Returns the unread class, file or variable that leaves it undecided, if there is one. */
  public Optional<FixDetails.Cause> cause() {
    return fixDetails.cause();
  }

  /** Returns this item as accepted, with a sentence on why after its own reason. */
  public CheckedItem accepted(String why) {
    return new CheckedItem(
        check, site, Outcome.ACCEPTED, reason + " " + why, "", setAside, findings);
  }

  CheckedItem reworded(String otherReason, String otherStep, FixDetails other) {
    return new CheckedItem(
        check, site, outcome, otherReason, otherStep, setAside, findings, grounds, other, cureSeen);
  }

  CheckedItem withCureSeen(boolean seen) {
    return new CheckedItem(
        check, site, outcome, reason, step, setAside, findings, grounds, fixDetails, seen);
  }

  CheckedItem reviewedAs(OpenPlace place) {
    return reworded(reason, step, fixDetails.at(place));
  }

  CheckedItem withFindings(List<Finding> others) {
    return new CheckedItem(
        check, site, outcome, reason, step, setAside, others, grounds, fixDetails, cureSeen);
  }

  CheckedItem mapTexts(UnaryOperator<String> change) {
    return new CheckedItem(
        check,
        site,
        outcome,
        change.apply(reason),
        change.apply(step),
        setAside,
        findings,
        grounds,
        fixDetails.mapTexts(change),
        cureSeen);
  }
}
