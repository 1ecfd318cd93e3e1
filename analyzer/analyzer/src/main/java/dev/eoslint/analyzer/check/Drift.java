package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.FindingKey;
import java.util.Optional;

/**
 * How a finding differs from the baseline entry that still accepts it. A prune updates the entry.
 */
enum Drift {
  RENAMED("was moved or renamed", "its next edit will count as new"),
  MILDER("has become less severe", "it can get worse again unnoticed"),
  OTHER_CALLERS("has a caller that is gone or renamed", "another can take its place unnoticed"),
  EDITED("was edited", "it will count as new after a rename");

  private final String change;
  private final String risk;

  Drift(String change, String risk) {
    this.change = change;
    this.risk = risk;
  }

  static Optional<Drift> between(FindingKey entry, FindingKey finding, boolean otherCallers) {
    if (!entry.file().equals(finding.file()) || !entry.symbol().equals(finding.symbol())) {
      return Optional.of(RENAMED);
    } else if (entry.isWorseThan(finding)) {
      return Optional.of(MILDER);
    } else if (otherCallers) {
      return Optional.of(OTHER_CALLERS);
    }
    return entry.checksum().equals(finding.checksum()) ? Optional.empty() : Optional.of(EDITED);
  }

  /** Edits are daily work, and the entry still names the right place, so they fail no build. */
  boolean outdatesEntry() {
    return this != EDITED;
  }

  String describe(FindingKey entry) {
    return "This %s finding in '%s' %s. Prune the baseline, or %s."
        .formatted(entry.rule(), entry.file(), change, risk);
  }
}
