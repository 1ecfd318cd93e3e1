package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Interprets assignments, including {@code +=}, {@code ++} and {@code --}: it stores the abstract
 * value in a local variable, a field or an array element.
 */
record Assignments(Interpreter interpreter) {

  AbstractValue assign(Expression.Assignment assignment, ExecutionContext at) {
    Expression target = assignment.target();
    Optional<AbstractValue> holder = holderOf(target, at);
    String operator = assignment.operator();
    AbstractValue value;
    if (operator.equals("=")) {
      value = interpreter.evaluate(assignment.value(), at);
    } else {
      AbstractValue before = read(target, holder, at);
      AbstractValue operand = interpreter.evaluate(assignment.value(), at);
      value =
          interpreter
              .flowTracking()
              .computed(
                  operator,
                  operator.equals("+=")
                      ? Operators.sum(List.of(before, operand), assignment.site())
                      : Operators.derivedFrom(before, operand),
                  at.state());
    }
    value = converted(value, target, at);
    store(target, holder, value, at);
    CallResults.bind(assignment.value(), target, at);
    return value;
  }

  /** Evaluates {@code ++} or {@code --}. */
  AbstractValue step(Expression.Unary step, ExecutionContext at) {
    Optional<AbstractValue> holder = holderOf(step.operand(), at);
    AbstractValue before = read(step.operand(), holder, at);
    AbstractValue one = AbstractValue.known(step.operator().equals("++") ? "1" : "-1", step.site());
    AbstractValue after =
        converted(
            interpreter
                .flowTracking()
                .computed(
                    step.operator(), Operators.sum(List.of(before, one), step.site()), at.state()),
            step.operand(),
            at);
    store(step.operand(), holder, after, at);
    return step.isPostfix() ? before : after;
  }

  /**
   * Evaluates the object or array that {@code target} is a part of. That happens once, and first.
   */
  private Optional<AbstractValue> holderOf(Expression target, ExecutionContext at) {
    if (target instanceof Expression.ArrayAccess access) {
      return Optional.of(
          interpreter.evaluateAll(List.of(access.array(), access.index()), at).get(0));
    }
    return target instanceof Expression.Select select
            && interpreter.names().typeMeant(select.scope(), at).isEmpty()
        ? Optional.of(interpreter.evaluate(select.scope(), at))
        : Optional.empty();
  }

  private AbstractValue read(
      Expression target, Optional<AbstractValue> holder, ExecutionContext at) {
    return holder
        .map(object ->
            target instanceof Expression.Select select
                ? interpreter.names().fieldOf(object, select, at)
                : Sequences.slot(object, at.state()))
        .orElseGet(() -> interpreter.evaluate(target, at));
  }

  private AbstractValue converted(AbstractValue value, Expression target, ExecutionContext at) {
    if (value instanceof AbstractValue.Opaque opaque
        && opaque.type().isEmpty()
        && target.simpleName().flatMap(at.state()::variable).isPresent()) {
      // What an unknown call returns gets the library type of its variable, as in a declaration.
      Optional<JavaType> type =
          interpreter
              .declaredType(target, at)
              .filter(known ->
                  known.symbol().isEmpty()
                      && known.name().contains(".")
                      && !known.name().startsWith("java."));
      if (type.isPresent()) {
        return opaque.as(type);
      }
    }
    return ScalarType.of(value).isNumeric()
        ? interpreter
            .declaredType(target, at)
            .map(type -> Scalars.ofType(value, type.simpleName()))
            .orElse(value)
        : value;
  }

  /** Stores {@code value} in what {@code target} names. */
  void store(Expression target, AbstractValue value, ExecutionContext at) {
    store(target, holderOf(target, at), value, at);
  }

  private void store(
      Expression target, Optional<AbstractValue> holder, AbstractValue value, ExecutionContext at) {
    if (at.frame().handlesException()
        && isEnumConstant(value, at)
        && !interpreter.followedResults().isUsedPlainly(target.site(), at.frame())) {
      // Other code may ask for the constant and so learn what was caught.
      at.state().changeAllStatuses(Typestate::whenPerhapsToldApart);
    }
    if (target instanceof Expression.Name name) {
      storeName(name.identifier(), value, name.site(), at);
    } else if (target instanceof Expression.Select select) {
      storeSelected(select, holder, value, at);
    } else if (target instanceof Expression.ArrayAccess access) {
      storeElement(access, holder.orElseThrow(), value, at);
    }
  }

  private static boolean isEnumConstant(AbstractValue value, ExecutionContext at) {
    return at.state().objects(value, Instance.class).stream()
        .anyMatch(instance -> instance.constant().isPresent());
  }

  private void storeName(String name, AbstractValue value, Site site, ExecutionContext at) {
    Optional<Member> member =
        at.state().variable(name).isPresent()
            ? Optional.empty()
            : interpreter
                .enclosingInstances()
                .first(
                    at,
                    each -> each.type().field(name).map(field -> new Member(field, each.self())));
    if (member.isEmpty()) {
      at.state().assign(name, value);
    } else if (StaticFields.isStatic(member.get().field())) {
      interpreter.staticFields().write(member.get().field(), value, at);
    } else {
      interpreter
          .fields()
          .assign(
              member.get().owner(),
              member.get().field(),
              typed(value, member.get().field(), at),
              at);
      interpreter.flowTracking().written(member.get().owner(), name, value, site, at);
    }
  }

  /** A field, and the object that it belongs to. */
  private record Member(FieldSymbol field, AbstractValue owner) {}

  private AbstractValue typed(AbstractValue value, FieldSymbol field, ExecutionContext at) {
    JavaType type = field.type();
    return interpreter.symbolicInputs().materialise(value, type, at.state());
  }

  private void storeSelected(
      Expression.Select select,
      Optional<AbstractValue> holder,
      AbstractValue value,
      ExecutionContext at) {
    Optional<FieldSymbol> field =
        holder.isPresent()
            ? interpreter.names().fieldMeant(holder.get(), select, at)
            : interpreter
                .names()
                .typeMeant(select.scope(), at)
                .flatMap(JavaType::symbol)
                .flatMap(type -> type.field(select.name()));
    if (field.filter(StaticFields::isStatic).isPresent()) {
      interpreter.staticFields().write(field.get(), value, at);
    } else if (holder.isPresent()) {
      field.ifPresentOrElse(
          known -> interpreter.fields().assign(holder.get(), known, value, at),
          () -> Escapes.escape(value, at.state()));
      interpreter.flowTracking().written(holder.get(), select.name(), value, select.site(), at);
    }
  }

  private void storeElement(
      Expression.ArrayAccess access,
      AbstractValue array,
      AbstractValue value,
      ExecutionContext at) {
    interpreter.flowTracking().elementWritten(array, value, access.site(), at);
    Escapes.storedIn(array, value, at.state());
    for (int id : array.references()) {
      at.state()
          .object(id, Sequence.class)
          .ifPresent(sequence -> at.state().update(id, sequence.with(value).ofSome()));
    }
  }
}
