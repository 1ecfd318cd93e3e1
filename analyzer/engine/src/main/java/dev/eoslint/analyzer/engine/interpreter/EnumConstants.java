package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the heap objects for the enum constants of the project, and evaluates {@code values()}.
 * Each constant is one object, whose constructor is interpreted when it is first used.
 */
record EnumConstants(Interpreter interpreter) {

  /** Returns the constant {@code name} of an enum, with the fields that its constructor sets. */
  AbstractValue constant(TypeSymbol type, String name, ExecutionContext at) {
    String key = Constants.nameOf(type, name);
    Optional<Integer> known = at.state().singleton(key);
    if (known.isPresent()) {
      return new AbstractValue.Reference(known.get());
    }
    TypeDeclaration.EnumConstant constant =
        type.declaration().enumConstants().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    TypeSymbol own = bodyOf(type, name).orElse(type);
    AbstractValue.Reference self =
        at.state().shared(key, Instance.ofConstant(own, name, constant.site()));
    Locals caller = at.state().locals();
    at.state().enter(Map.of());
    ExecutionContext inside = at.with(at.frame().within(type, self)).with(Exits.uncaught());
    interpreter
        .construction()
        .construct(
            own,
            interpreter
                .calls()
                .evaluated(Method.CONSTRUCTOR, constant.arguments(), constant.site(), inside),
            self,
            inside);
    at.state().restore(caller);
    interpreter.laterChanges().forgetHeld(self, at.state());
    return self;
  }

  /** Returns the result of {@code call} if it is {@code values()} of an enum. */
  Optional<AbstractValue> values(TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    List<TypeDeclaration.EnumConstant> all = type.declaration().enumConstants();
    if (!call.name().equals("values") || all.isEmpty() || all.size() > Sequences.MOST_ENTRIES) {
      return Optional.empty();
    }
    return interpreter
        .exactRuns()
        .attempt(
            call.site(),
            at.state(),
            () ->
                Optional.of(
                    Listing.ordered(
                        all.stream().map(each -> constant(type, each.name(), at)).toList())))
        .map(listing -> at.state().reference(listing.behind(Optional.of(JavaType.of(type)))));
  }

  private static Optional<TypeSymbol> bodyOf(TypeSymbol type, String constant) {
    return type.memberType(
        TypeDeclaration.EnumConstant.bodyName(type.declaration().name(), constant));
  }

  /**
   * Returns the constants of {@code type} if some bring code of their own, in a body or as an
   * argument.
   */
  static List<String> withCode(TypeSymbol type) {
    List<TypeDeclaration.EnumConstant> all = type.declaration().enumConstants();
    return all.stream()
            .anyMatch(constant ->
                bodyOf(type, constant.name()).isPresent()
                    || constant.arguments().stream().anyMatch(each -> each.isFunction()))
        ? all.stream().map(TypeDeclaration.EnumConstant::name).toList()
        : List.of();
  }

  /** Returns the name of the enum constant that {@code value} is. */
  static Optional<String> name(AbstractValue value, State state) {
    return state
        .object(value, Instance.class)
        .flatMap(Instance::constant)
        .flatMap(AbstractValue::text);
  }
}
