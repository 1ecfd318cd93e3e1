package dev.eoslint.analyzer.dialect.effect.catalogue;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the methods with some names say or do.
 *
 * @param methods the names
 * @param steps the steps in order
 */
public record CallRule(Set<String> methods, List<RowStep> steps) {

  /** The name that stands for all methods without a rule of their own. */
  static final String ANY_OTHER = "*";

  /** Returns whether a call with {@code count} arguments has all that the steps need. */
  boolean accepts(int count, Predicate<RowStep> holds) {
    return steps.stream()
            .flatMap(step -> step.operands().stream())
            .allMatch(operand -> operand.optional() || operand.index() < count)
        && steps.stream()
            .filter(step -> step.kind().subject() == RowStep.Subject.CHOICE)
            .allMatch(holds);
  }

  /** Returns whether the row only says that the methods change nothing outside the process. */
  public boolean isInert() {
    return has(RowStep.Kind.INERT);
  }

  public boolean has(RowStep.Kind kind) {
    return steps.stream().anyMatch(step -> step.kind() == kind);
  }

  /** Returns whether a call reads another system, and changes nothing there. */
  public boolean onlyReads() {
    return acts()
        && steps.stream()
            .map(RowStep::kind)
            .allMatch(kind ->
                kind.isDescription() || kind == RowStep.Kind.ASKS || kind == RowStep.Kind.READS);
  }

  /** Returns whether a call reaches another system. */
  public boolean acts() {
    return steps.stream()
        .map(RowStep::kind)
        .anyMatch(kind -> !kind.isDescription() && kind != RowStep.Kind.JSON);
  }

  /**
   * Returns whether a name with a final {@code *}, other than that alone, covers {@code method}.
   */
  boolean coversByPrefix(String method) {
    return methods.stream()
        .anyMatch(name ->
            name.length() > 1
                && name.endsWith(ANY_OTHER)
                && method.startsWith(name.substring(0, name.length() - 1)));
  }
}
