package dev.eoslint.analyzer.engine.domain;

import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/**
 * Merges the values of several branches, and recognizes the default that code gives an environment
 * variable or property: {@code v == null ? "orders" : v} becomes {@code ${V:orders}}.
 *
 * <p>If one branch yields the variable and another a fixed string, the string is taken as the
 * variable's default. The condition is not examined, so it does not matter how the test is written.
 */
final class Fallbacks {

  private Fallbacks() {}

  /** Returns a variable with its default if the values form one, or else a choice among them. */
  static Value join(List<Value> values) {
    Value joined = Value.oneOf(values);
    if (!(joined instanceof Value.OneOf oneOf) || values.stream().anyMatch(Fallbacks::isMixed)) {
      return joined;
    }
    List<Value> alternatives = oneOf.alternatives().stream().map(Fallbacks::withoutGuess).toList();
    List<Value> others =
        alternatives.stream()
            .filter(each -> !isVariable(each) && !repeatsDefault(each, alternatives))
            .toList();
    if (others.size() != 1 || others.get(0).textByDefault().isEmpty()) {
      return joined;
    }
    Value result = others.get(0);
    for (int index = alternatives.size() - 1; index >= 0; index--) {
      Value each = alternatives.get(index);
      if (each instanceof Value.External variable
          && isVariable(variable)
          && !result.variables().contains(variable.name())) {
        result = new Value.External(variable.name(), Optional.of(result), variable.origins());
      }
    }
    return result;
  }

  /** A variable that is only named like the id of an instance can be unset like any other. */
  private static Value withoutGuess(Value value) {
    return value instanceof Value.PerInstance part && part.guessedFrom().isPresent()
        ? new Value.External(part.guessedFrom().get(), Optional.empty(), part.origins())
        : value;
  }

  /**
   * Returns whether {@code value} is already the default of another alternative, as {@code
   * "orders"} is for {@code ${TOPIC:orders}}. It then does not count as a second fallback.
   */
  private static boolean repeatsDefault(Value value, List<Value> alternatives) {
    return value.text().isPresent()
        && alternatives.stream()
            .anyMatch(other ->
                other instanceof Value.External && other.textByDefault().equals(value.text()));
  }

  /**
   * Returns whether a single branch already yields a choice that includes more than variables. That
   * happens when only some profiles set a property, and their value must not become the default for
   * the other profiles.
   */
  private static boolean isMixed(Value value) {
    return value instanceof Value.OneOf oneOf
        && !oneOf.alternatives().stream().allMatch(Fallbacks::isVariable);
  }

  /**
   * Returns whether {@code value} stands for a lookup that can fail: of a variable, or of the
   * host's name.
   */
  static boolean mayBeNull(Value value) {
    return isVariable(value) || value instanceof Value.PerInstance;
  }

  /**
   * Returns whether {@code value} is a variable without a default that Java code reads, and so may
   * be null. A placeholder in a configuration file does not count: if it is unset, resolving it
   * fails before any fallback in the code can apply.
   */
  private static boolean isVariable(Value value) {
    return value instanceof Value.External external
        && external.defaultValue().isEmpty()
        && !Value.isUnseenConstant(value)
        && value.innermostOrigin().filter(site -> site.file().endsWith(".java")).isPresent();
  }
}
