package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.Indirections;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.StaticHolders;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Translates a condition into the {@link Flag} predicates that it tests, so that it can become a
 * path condition. It understands boolean variables, fields and stable getters, null checks and enum
 * comparisons, as in {@code !open} or {@code producer == null}.
 */
final class TestedFlags {

  private static final Set<String> AGAINST_ZERO = Set.of(">", "!=", "==");

  private static final Set<String> LOGICAL = Set.of("&&", "||");

  private TestedFlags() {}

  /**
   * A test of a flag.
   *
   * @param flag what is tested, in the aspect that is asked for
   * @param negated whether the test holds when the flag does not
   * @param constant the constant of an enum that it is compared with
   */
  record Test(Flag flag, boolean negated, Optional<ConstantNames.Constant> constant) {

    private Test opposite() {
      return new Test(flag, !negated, constant);
    }

    /** Returns whether it compares what is tested with something. */
    boolean isComparison() {
      return !(flag.aspect() instanceof Flag.Holds);
    }
  }

  /**
   * Returns the tests that {@code condition} makes: none if it reads no flag, two of what a call of
   * a getter returned or of a variable that holds another test.
   */
  static List<Test> tests(Expression condition, ExecutionContext at) {
    if (condition instanceof Expression.Unary unary && unary.operator().equals("!")) {
      return tests(unary.operand(), at).stream().map(Test::opposite).toList();
    }
    if (condition instanceof Expression.Binary binary) {
      Optional<Test> empty = countAgainstZero(binary, at);
      if (empty.isPresent()) {
        return List.of(empty.get());
      }
    }
    Optional<Comparison> comparison = Comparison.in(condition, at.frame().type());
    if (comparison.isPresent()) {
      return flags(comparison.get().subject(), at).stream()
          .map(flag -> test(flag, comparison.get()))
          .toList();
    }
    List<Test> tests = new ArrayList<>();
    for (Flag flag : flags(condition, at)) {
      tests.add(new Test(flag, false, Optional.empty()));
      at.state()
          .protocol()
          .copyIn(flag)
          .ifPresent(copy -> tests.add(new Test(copy.of(), copy.negated(), Optional.empty())));
    }
    return tests;
  }

  /** {@code items.count() > 0} asks the same as {@code !items.isEmpty()}. */
  private static Optional<Test> countAgainstZero(Expression.Binary binary, ExecutionContext at) {
    if (binary.left() instanceof Expression.Call call
        && call.name().equals("count")
        && call.arguments().isEmpty()
        && binary.right() instanceof Expression.Literal literal
        && literal.text().equals("0")
        && AGAINST_ZERO.contains(binary.operator())) {
      return call.scope()
          .flatMap(items -> emptiness(items, at))
          .map(flag -> new Test(flag, !binary.operator().equals("=="), Optional.empty()));
    }
    return Optional.empty();
  }

  /** Returns the flag {@code items.isEmpty()} of a local collection that the code did not build. */
  static Optional<Flag> emptiness(Expression items, ExecutionContext at) {
    return items instanceof Expression.Name name
        ? at.state()
            .variable(name.identifier())
            .filter(AbstractValue.Opaque.class::isInstance)
            .flatMap(value -> property(name.identifier(), "isEmpty", at))
        : Optional.empty();
  }

  private static Test test(Flag flag, Comparison comparison) {
    return new Test(
        comparison
            .constant()
            .map(constant -> flag.whetherConstant(constant.name()))
            .orElseGet(flag::whetherNull),
        comparison.negated(),
        comparison.constant());
  }

  /** Returns the flags whose value {@code expression} is. */
  static List<Flag> flags(Expression expression, ExecutionContext at) {
    Optional<Flag> first = flag(expression, at);
    Flag last = CallResults.last(at.state());
    boolean getter = expression instanceof Expression.Call && first.filter(last::equals).isEmpty();
    return getter ? List.of(first.orElse(last), last) : first.map(List::of).orElse(List.of());
  }

  /** Returns the flag whose value {@code expression} is. */
  static Optional<Flag> flag(Expression expression, ExecutionContext at) {
    if (expression instanceof Expression.Name name) {
      return at.state().variable(name.identifier()).isPresent()
          ? Optional.of(at.state().localFlag(name.identifier()))
          : field(name.identifier(), at);
    } else if (expression instanceof Expression.Select select
        && select.scope() instanceof Expression.This) {
      return field(select.name(), at);
    } else if (expression instanceof Expression.Call call) {
      return supplied(call, at)
          .or(() -> property(call, at))
          .or(() -> Optional.of(CallResults.last(at.state())));
    } else if (expression instanceof Expression.Switch
        || expression instanceof Expression.Conditional
        || (expression instanceof Expression.Binary binary
            && LOGICAL.contains(binary.operator()))) {
      return Optional.of(CallResults.last(at.state()));
    }
    return Optional.empty();
  }

  /**
   * Returns the local variable that {@code supplier.get()} reads, after {@code supplier = () -> x}.
   */
  private static Optional<Flag> supplied(Expression.Call call, ExecutionContext at) {
    return FixedSuppliers.askedBy(call)
        .flatMap(Expression::simpleName)
        .flatMap(at.state()::variable)
        .flatMap(supplier -> at.state().object(supplier, Closure.class))
        .map(Closure::code)
        .filter(code ->
            at.frame()
                .method()
                .filter(it -> it.declaration().site().contains(code.site()))
                .isPresent())
        .flatMap(FixedSuppliers::resultOf)
        .flatMap(Expression::simpleName)
        .filter(name -> at.state().variable(name).isPresent())
        .map(at.state()::localFlag);
  }

  private static Optional<Flag> field(String name, ExecutionContext at) {
    return at.frame()
        .type()
        .fieldInScope(name)
        .flatMap(field -> holder(field, at))
        .map(owner -> new Flag(owner, false, name));
  }

  /** Returns the object that holds {@code field}; one of an outer instance is not told apart. */
  private static Optional<Integer> holder(FieldSymbol field, ExecutionContext at) {
    if (StaticFields.isStatic(field)) {
      return StaticHolders.known(field.owner(), at.state());
    }
    AbstractValue self = at.frame().self();
    boolean own =
        at.state()
            .object(self, Instance.class)
            .filter(instance -> instance.type().lineage().contains(field.owner()))
            .isPresent();
    return own && self instanceof AbstractValue.Reference reference
        ? Optional.of(reference.id())
        : Optional.empty();
  }

  /** {@code config.isTransactional()} says the same each time; {@code iterator.hasNext()} not. */
  static Optional<Flag> property(Expression.Call call, ExecutionContext at) {
    if (!call.arguments().isEmpty() || !Guess.PROPERTY_GETTER.matches(call.name())) {
      return Optional.empty();
    } else if (call.scope().isEmpty() || call.scope().get() instanceof Expression.This) {
      return at.frame().self() instanceof AbstractValue.Reference reference
          ? Optional.of(new Flag(reference.id(), false, call.name() + "()"))
          : Optional.empty();
    } else if (call.scope().get() instanceof Expression.Name name) {
      return property(name.identifier(), call.name(), at);
    }
    return Indirections.variableOf(call.scope().get(), at.frame())
        .flatMap(it -> it.expression().variableName())
        .flatMap(name -> property(name, call.name(), at));
  }

  private static Optional<Flag> property(String object, String getter, ExecutionContext at) {
    return at.state().variable(object).isPresent()
        ? Optional.of(at.state().localFlag(object + "." + getter + "()"))
        : field(object, at)
            .map(flag -> new Flag(flag.owner(), false, flag.name() + "." + getter + "()"));
  }
}
