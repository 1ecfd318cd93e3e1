package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import java.util.List;
import java.util.Optional;

/** Makes the items of one check. */
record Items(MainCheck check) {
  static final Items IDS = new Items(MainCheck.TRANSACTIONAL_ID);
  static final Items EFFECTS = new Items(MainCheck.EFFECTS);
  static final String NAME_FILE =
      "Name the file with production's settings under 'configuration' in .eoslint.yml.";

  /** Returns the step for a place that only the user can settle, by checking {@code claim}. */
  static String review(String claim) {
    return "Check that %s, and suppress 'not-checked' there.".formatted(claim);
  }

  CheckedItem passed(Site site, PassGrounds grounds, String reason) {
    return new CheckedItem(
        check,
        site,
        CheckedItem.Outcome.PASSED,
        reason,
        "",
        false,
        List.of(),
        Optional.of(grounds),
        FixDetails.NONE,
        false);
  }

  CheckedItem notApplicable(Site site, String reason) {
    return of(site, CheckedItem.Outcome.NOT_APPLICABLE, reason);
  }

  CheckedItem accepted(Site site, String reason) {
    return of(site, CheckedItem.Outcome.ACCEPTED, reason);
  }

  CheckedItem setAside(Site site, String reason) {
    return new CheckedItem(
        check, site, CheckedItem.Outcome.NOT_APPLICABLE, reason, "", true, List.of());
  }

  CheckedItem notChecked(Site site, String reason, String step) {
    return notChecked(site, reason, step, FixDetails.NONE);
  }

  CheckedItem notChecked(Site site, String reason, String step, FixDetails fixDetails) {
    return new CheckedItem(
        check,
        site,
        CheckedItem.Outcome.NOT_CHECKED,
        reason,
        step,
        false,
        List.of(),
        Optional.empty(),
        fixDetails,
        false);
  }

  CheckedItem notChecked(CoverageGap gap) {
    return notChecked(gap.site(), gap.reason(), gap.remedy());
  }

  CheckedItem failed(Site site, List<Finding> findings) {
    return new CheckedItem(
        check, site, CheckedItem.Outcome.FAILED, findings.get(0).message(), "", false, findings);
  }

  private CheckedItem of(Site site, CheckedItem.Outcome outcome, String reason) {
    return new CheckedItem(check, site, outcome, reason, "", false, List.of());
  }
}
