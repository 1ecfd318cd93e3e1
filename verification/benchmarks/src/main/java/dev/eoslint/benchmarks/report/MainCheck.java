package dev.eoslint.benchmarks.report;

import java.util.Locale;
import java.util.regex.Pattern;

/** The four main checks, as reports name them. */
public enum MainCheck {
  AUTO_COMMIT("auto-commit-.*"),
  ISOLATION_LEVEL(".*-reads?-uncommitted"),
  TRANSACTIONAL_ID("(hardcoded|fixed)-transactional-id.*|transactional-id-(reused|shared).*"),
  EFFECTS(".*external-effect.*");

  private final Pattern rules;

  MainCheck(String rules) {
    this.rules = Pattern.compile(rules);
  }

  /** Returns its name in a report. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether a rule reports the mistake of this check. */
  public boolean isReportedBy(String rule) {
    return rules.matcher(rule).matches();
  }
}
