package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.PossibleConstants;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Matches the selector of a {@code switch} against its labels, to decide which cases can be taken.
 * For an enum selector, it also narrows the state of each case to the constants that the case
 * names.
 *
 * @param cases the cases
 * @param matches whether each label matches the selector, where that is certain
 * @param selecting the variable, field or call result that holds the selector, if that is an enum
 *     constant
 */
record CaseLabels(
    List<Expression.Case> cases, Map<Site, Boolean> matches, Optional<Selecting> selecting) {

  /** A variable, a field or a result that holds a constant of an enum. */
  record Selecting(List<Flag> flags, TypeSymbol type) {

    /** Copies the list. */
    Selecting {
      flags = List.copyOf(flags);
    }

    Optional<EnumConstraint> in(State state) {
      return EnumConstraint.of(flags, type, state);
    }
  }

  /**
   * Returns what the labels of {@code choice} say.
   *
   * @param selector what the selector was evaluated to
   */
  static CaseLabels of(
      Expression.Switch choice,
      AbstractValue selector,
      Interpreter interpreter,
      ExecutionContext at) {
    Optional<String> selected = selector.text().or(() -> EnumConstants.name(selector, at.state()));
    Optional<Selecting> selecting =
        selected.isPresent() ? Optional.empty() : selecting(choice, selector, at);
    if (selected.isEmpty()) {
      // What a helper method returned may say which failure it met.
      at.state()
          .protocol()
          .changeNotToldApartBy(
              selecting.map(Selecting::flags).orElseGet(List::of), Typestate::whenPerhapsToldApart);
    }
    Map<Site, Boolean> matches = new HashMap<>();
    selected.ifPresent(text ->
        choice.cases().stream()
            .flatMap(each -> each.labels().stream())
            .forEach(label ->
                (selector instanceof AbstractValue.Scalar
                        ? Operators.sameValue(selector, interpreter.evaluate(label, at))
                        : Optional.of(text.equals(label.spelling().orElse(""))))
                    .ifPresent(same -> matches.put(label.site(), same))));
    return new CaseLabels(choice.cases(), matches, selecting);
  }

  private static Optional<Selecting> selecting(
      Expression.Switch choice, AbstractValue selector, ExecutionContext at) {
    Optional<TypeSymbol> type =
        PossibleConstants.of(selector, at.state()::object)
            .map(PossibleConstants::type)
            .or(() -> selector.typeIfOpaque().flatMap(JavaType::symbol))
            .filter(PossibleConstants::areToldApart);
    List<Flag> flags = TestedFlags.flags(choice.selector(), at);

    return type.filter(known -> !flags.isEmpty()).map(known -> new Selecting(flags, known));
  }

  /** Returns the state in which {@code candidate} is entered by its label, if it can be. */
  Optional<State> entering(Expression.Case candidate, State before) {
    if (excludes(candidate)) {
      return Optional.empty();
    }
    State entered = before.fork();
    return selecting
        .flatMap(each -> each.in(entered))
        .map(selection -> narrowed(candidate, selection))
        .orElse(Optional.of(entered));
  }

  private Optional<State> narrowed(Expression.Case candidate, EnumConstraint selection) {
    if (isNullNamed(candidate)) {
      return Optional.of(selection.state());
    }
    Set<String> taken = candidate.isDefault() ? unnamed(selection) : named(candidate);
    taken.retainAll(selection.possible());
    if (taken.isEmpty()) {
      return Optional.empty();
    }
    selection.assumeOneOf(taken);
    return Optional.of(selection.state());
  }

  /** Returns the state in which no case is taken, if there can be one. */
  Optional<State> passing(State before) {
    boolean covered = cases.stream().anyMatch(each -> each.isDefault() || isSelected(each));
    if (covered) {
      return Optional.empty();
    }
    State passing = before.fork();
    Optional<EnumConstraint> selection = selecting.flatMap(each -> each.in(passing));
    if (selection.isEmpty()) {
      return Optional.of(passing);
    }
    Set<String> unnamed = unnamed(selection.get());
    unnamed.retainAll(selection.get().possible());
    if (unnamed.isEmpty()) {
      return Optional.empty();
    }
    selection.get().assumeOneOf(unnamed);
    return Optional.of(passing);
  }

  private Set<String> unnamed(EnumConstraint selection) {
    Set<String> unnamed = new LinkedHashSet<>(selection.possible());
    cases.forEach(each -> unnamed.removeAll(named(each)));
    return unnamed;
  }

  private static Set<String> named(Expression.Case of) {
    Set<String> names = new LinkedHashSet<>();
    of.labels().forEach(label -> names.add(label.spelling().orElse("")));
    return names;
  }

  private static boolean isNullNamed(Expression.Case of) {
    return of.labels().stream().anyMatch(Expression::isNull);
  }

  /** Tells whether {@code candidate} is certainly not taken. */
  private boolean excludes(Expression.Case candidate) {
    return !isSelected(candidate)
        && (cases.stream().anyMatch(this::isSelected)
            || (!candidate.isDefault()
                && candidate.labels().stream()
                    .allMatch(label -> matches.containsKey(label.site()))));
  }

  private boolean isSelected(Expression.Case candidate) {
    return candidate.labels().stream().anyMatch(label -> matches.getOrDefault(label.site(), false));
  }
}
