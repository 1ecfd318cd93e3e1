package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.FlowTrait;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The flows whose crash search can change the findings of a rule. A run that asks for only some
 * findings searches no others.
 *
 * <p>A bare {@code @Needs} says that the rule reads nothing that a search finds. A rule without the
 * annotation needs all flows.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Needs {
  /** The traits of the flows that bear on findings of any severity. */
  FlowTrait[] value() default {};

  /** The traits of further flows, which only give infos unless the run is strict. */
  FlowTrait[] forInfos() default {};
}
