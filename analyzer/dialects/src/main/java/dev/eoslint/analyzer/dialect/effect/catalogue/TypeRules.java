package dev.eoslint.analyzer.dialect.effect.catalogue;

import dev.eoslint.analyzer.source.Deferred;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the methods of a type say or do. They are read when they are first asked for: an application
 * uses few libraries.
 */
public final class TypeRules {

  private static final String CONSTRUCTOR = "<init>";

  private final Receiver receiver;

  private final Deferred<List<CallRule>> rules;

  TypeRules(Receiver receiver, Supplier<List<CallRule>> rules) {
    this.receiver = receiver;
    this.rules = new Deferred<>(rules);
  }

  /** Returns what an object of the type is. */
  public Receiver receiver() {
    return receiver;
  }

  /**
   * Returns the rules, of which the first that fits counts.
   *
   * @throws IllegalArgumentException if a line of the catalogue cannot be understood
   */
  public List<CallRule> rules() {
    return rules.get();
  }

  /**
   * Returns the rule for a call of whose arguments only the number is known.
   *
   * @param method the name of the method, {@code <init>} for constructors
   * @param count how many arguments it has
   */
  public Optional<CallRule> rule(String method, int count) {
    return rule(method, count, choice -> choice.kind() == RowStep.Kind.IF_GIVEN);
  }

  /** Returns the rule for a call, where {@code holds} tests what a row asks of the arguments. */
  public Optional<CallRule> rule(String method, int count, Predicate<RowStep> holds) {
    Optional<CallRule> named =
        first(rule -> rule.methods().contains(method) && rule.accepts(count, holds));
    if (named.isPresent() || method.equals(CONSTRUCTOR)) {
      return named;
    }
    return first(rule -> rule.coversByPrefix(method) && rule.accepts(count, holds))
        .or(() -> first(rule -> rule.methods().contains(CallRule.ANY_OTHER)));
  }

  private Optional<CallRule> first(Predicate<CallRule> fits) {
    return rules().stream().filter(fits).findFirst();
  }
}
