package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The abstract value of an expression in the suspect pass: its type, whether it derives from a
 * record or an exception, and the lambdas or unfinished sends and tasks that it stands for.
 *
 * @param traits what it derives from
 * @param holders the long-lived fields through which it was reached, outermost first
 * @param functions the code that it may be
 * @param unfinished the sends and tasks whose outcome only it can tell
 * @param chain the work of the reactive chain or future that it is
 */
record Operand(
    Optional<JavaType> type,
    Set<Trait> traits,
    List<TypeSymbol.FieldSymbol> holders,
    List<Function> functions,
    List<SuspectCandidate> unfinished,
    List<Work> chain) {

  static final Operand UNKNOWN =
      new Operand(Optional.empty(), Set.of(), List.of(), List.of(), List.of(), List.of());

  /** Where a value comes from. */
  enum Trait {
    /** It derives from a record. */
    DATA,
    /** It is a caught exception, or the one that a callback gets. */
    FAILURE,
    /** It tells of a failure: a handler has made it from the exception or from a constant. */
    OUTCOME,
    /** It outlives the processing of a record. */
    LASTING,
    /** It is a variable of the code around a handler. */
    CAPTURED,
    /** It comes from a constructor without arguments. */
    BLANK,
    /** It is a reactive chain without a value. */
    EMPTY,
    /** It is what a client answers to a read, or a reactive chain that starts with that. */
    ANSWER,
    /** It is the name of a class, on which a static method is called. */
    CLASS
  }

  /** A lambda or a method reference, with the variables that it sees. */
  record Function(Expression code, Scope scope) {

    /** The scope is left out: it changes, and holds the function itself once a variable does. */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Function function && function.code.site().equals(code.site());
    }

    @Override
    public int hashCode() {
      return code.site().hashCode();
    }
  }

  static Operand of(Trait trait) {
    return UNKNOWN.with(trait);
  }

  static Operand of(Function function) {
    return new Operand(
        Optional.empty(), Set.of(), List.of(), List.of(function), List.of(), List.of());
  }

  /** Returns a value that is computed from {@code parts}. */
  static Operand from(List<Operand> parts) {
    Operand value = UNKNOWN;
    for (Operand part : parts) {
      value = part.isData() ? value.with(Trait.DATA) : value;
      value = part.is(Trait.OUTCOME) ? value.with(Trait.OUTCOME) : value;
    }
    return value;
  }

  static List<Work> chainsOf(List<Operand> parts) {
    return parts.stream().flatMap(each -> each.chain.stream()).toList();
  }

  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  boolean isData() {
    return is(Trait.DATA);
  }

  /** Returns whether it is the value of a long-lived field, and no element of that value. */
  boolean isLastingField() {
    return !holders.isEmpty()
        && type.map(JavaType::simpleName)
            .filter(holders.get(holders.size() - 1).declaration().type().simpleName()::equals)
            .isPresent();
  }

  String typeName() {
    return type.map(JavaType::name).orElse("");
  }

  Operand with(Trait trait) {
    if (is(trait)) {
      return this;
    }
    Set<Trait> all = EnumSet.of(trait);
    all.addAll(traits);
    return new Operand(type, all, holders, functions, unfinished, chain);
  }

  Operand without(Trait trait) {
    if (!is(trait)) {
      return this;
    }
    Set<Trait> rest = Set.copyOf(traits.stream().filter(each -> each != trait).toList());
    return new Operand(type, rest, holders, functions, unfinished, chain);
  }

  Operand typed(Optional<JavaType> declared) {
    return new Operand(
        declared.isPresent() ? declared : type, traits, holders, functions, unfinished, chain);
  }

  /** Returns this value as a part of {@code container}, which lives as long as that does. */
  Operand inside(Operand container, List<TypeSymbol.FieldSymbol> field) {
    return container.is(Trait.LASTING)
        ? new Operand(type, traits, both(container.holders, field), functions, unfinished, chain)
            .with(Trait.LASTING)
        : this;
  }

  Operand awaiting(List<SuspectCandidate> more, Collection<Work> work) {
    return new Operand(type, traits, holders, functions, both(unfinished, more), both(chain, work));
  }

  /** Returns a value that can be either. */
  Operand or(Operand other) {
    Set<Trait> all = EnumSet.noneOf(Trait.class);
    all.addAll(traits);
    all.addAll(other.traits);
    return new Operand(
        type.isPresent() ? type : other.type,
        all,
        holders.isEmpty() ? other.holders : holders,
        both(functions, other.functions),
        both(unfinished, other.unfinished),
        both(chain, other.chain));
  }

  void exempt(Exemption reason) {
    unfinished.forEach(candidate -> candidate.exempt(reason));
  }

  private static <T> List<T> both(Collection<T> first, Collection<T> second) {
    if (first.isEmpty() && second.isEmpty()) {
      return List.of();
    }
    Set<T> all = new LinkedHashSet<>(first);
    all.addAll(second);
    return List.copyOf(all);
  }
}
