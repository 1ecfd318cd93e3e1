package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.EvidenceClass;

/**
 * The default severity of each evidence class.
 *
 * <p>A class is a warning if 9 of 10 of its findings on public services are true and 7 of 10 are
 * worth fixing, both in the development rounds and on unseen code. {@code
 * verification/benchmarks/services} measures that, and the README of its rounds has the figures.
 * The exception is {@code KEY_SEARCH}, a part of the main checks that is only measured for being
 * true. {@code verification/benchmarks/rules.tsv} has the counts that give a rule the class {@code
 * RISK}.
 */
public final class EvidenceTable {

  private EvidenceTable() {}

  /** Returns what a rule's warning with this evidence is, unless the run is strict. */
  public static Severity severityOf(EvidenceClass evidence) {
    return switch (evidence) {
      case EARLY_COMMIT, KEY_SEARCH -> Severity.WARNING;
      case UNCHECKED_SEND,
          ERROR_HANDLER,
          SWALLOWED_FAILURE,
          SWALLOWED_SEND,
          REPEATED_WRITE,
          REPEATED_REQUEST,
          DUAL_WRITE,
          BUFFER,
          CONDITION,
          PRECAUTION,
          UNKNOWN_CALL,
          UNCONFIRMED,
          UNPROVEN,
          OLD_CLIENT,
          FAILING_ABORT,
          RISK ->
          Severity.INFO;
    };
  }
}
