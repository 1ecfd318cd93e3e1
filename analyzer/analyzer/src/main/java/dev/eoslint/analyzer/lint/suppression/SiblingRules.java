package dev.eoslint.analyzer.lint.suppression;

import java.util.Map;

/**
 * The rules that take over a finding once its code is known to be in a transactional pipeline, or
 * where a shared id is not proven. The mistake and its place stay the same, so whatever accepted it
 * before still does.
 */
public final class SiblingRules {
  private static final Map<String, String> GENERAL =
      Map.of(
          "external-effect-in-transaction", "external-effect-without-idempotency-key",
          "database-commit-in-transaction", "external-effect-without-idempotency-key",
          "pipeline-reads-uncommitted", "transactional-topic-read-uncommitted",
          "hardcoded-transactional-id", "transactional-id-shared-in-process",
          "fixed-transactional-id-with-replicas", "transactional-id-shared-in-process",
          "transactional-id-reused-across-files", "transactional-id-shared-in-process");

  private static final Map<String, String> GRAVER =
      Map.of(
          "hardcoded-transactional-id",
          "fixed-transactional-id-with-replicas",
          "transactional-topic-read-uncommitted",
          "pipeline-reads-uncommitted");

  private SiblingRules() {}

  /** Returns the rule from which {@code rule} takes findings over, or else {@code rule} itself. */
  public static String generalOf(String rule) {
    return GENERAL.getOrDefault(rule, rule);
  }

  /**
   * Returns the rule that reports the same mistake once its harm is evident, or else {@code rule}.
   * A reason that holds for replicas also holds if only development turns out to have them, and one
   * for a listener still holds once the writer of its topic is found.
   */
  static String graverThan(String rule) {
    return GRAVER.getOrDefault(rule, rule);
  }
}
