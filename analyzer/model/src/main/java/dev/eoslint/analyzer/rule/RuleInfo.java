package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.EvidenceClass;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What people read about a rule before they read its page. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Api
public @interface RuleInfo {

  /** The kebab-case name, the only identifier of the rule everywhere. It names the problem. */
  @Api
  String name();

  /** A short noun phrase without final period. */
  @Api
  String title();

  /** The version of eoslint that brought the rule. */
  @Api
  String since();

  /** What a problem of this rule costs unless the problem says otherwise. */
  @Api
  Severity severity();

  /** When a problem is an error instead, as a clause that follows "if"; empty for never. */
  @Api
  String errorIf() default "";

  /** When a problem is a warning instead, as a clause that follows "if"; empty for never. */
  @Api
  String warningIf() default "";

  /** When a problem is an info instead, as a clause that follows "if"; empty for never. */
  @Api
  String infoIf() default "";

  /** How sure the rule is unless the problem says otherwise. */
  @Api
  Confidence confidence();

  /** The Kafka client versions that the rule speaks of, for people. */
  String kafkaVersions() default "all";

  /** Words that group rules in reports: {@code consumer}, {@code transactions}, ... */
  @Api
  String[] tags();

  /** Whether its problems can have an automatic fix. */
  @Api
  boolean fixable() default false;

  /**
   * Returns whether its problems are losses or duplicates. One that has no counterexample then gets
   * that of a verdict's weakness at the same place.
   */
  boolean showsFailure() default false;

  /**
   * Returns whether its problems are duplicates, so that a loss at the same place tells nothing
   * about them.
   */
  boolean showsDuplicate() default false;

  /**
   * Returns the evidence classes that its problems can have, of which the first that applies
   * counts. A warning with a class takes its default severity from the {@link EvidenceTable}.
   */
  EvidenceClass[] evidence() default {};
}
