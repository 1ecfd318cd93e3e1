package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.CallTargets;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.TreeWalk;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Constructs objects: runs initialisers and constructors of project classes. */
record Construction(Interpreter interpreter) {

  /** Creates an instance as {@code new} does. */
  AbstractValue create(
      TypeSymbol type,
      List<AbstractValue> arguments,
      Site site,
      Map<String, AbstractValue> captured,
      ExecutionContext at) {
    Map<String, AbstractValue> around = EnclosingInstances.remembered(at.frame().self(), captured);
    AbstractValue self = at.state().reference(new Instance(type, around, Optional.of(site)));
    Optional<MethodSymbol> constructor = constructor(type, arguments, at);
    apart(at, inside -> construct(type, constructor, self, arguments, inside));
    return self;
  }

  /** Runs code of an object under construction and comes back to the caller on every way out. */
  private static void apart(ExecutionContext at, Consumer<ExecutionContext> code) {
    Locals caller = at.state().locals();
    Exits inner = at.exits().nested();
    code.accept(at.with(inner));
    inner.passExceptionsTo(at.exits(), caller);
    at.state().restore(caller);
  }

  /** Runs initialisers and constructor, those of super classes first. */
  void construct(
      TypeSymbol type,
      Optional<MethodSymbol> constructor,
      AbstractValue self,
      List<AbstractValue> arguments,
      ExecutionContext at) {
    if (type.declaration().kind() == TypeDeclaration.Kind.RECORD) {
      bindComponents(type, constructor, self, arguments, at);
    }
    Optional<Statement.ConstructorCall> first = constructor.flatMap(Construction::firstCall);
    if (first.isEmpty()) {
      type.superClass()
          .filter(parent -> parent.declaration().kind() != TypeDeclaration.Kind.INTERFACE)
          .ifPresentOrElse(
              parent -> construct(parent, constructor(parent, List.of(), at), self, List.of(), at),
              () ->
                  interpreter
                      .libraryCalls()
                      .constructSuper(
                          type,
                          List.of(),
                          type.declaration().nameSite(),
                          at.with(at.frame().within(type, self))));
    }
    if (first.isEmpty() || first.get().toSuper()) {
      // A super constructor that is called runs inside; these must come first to be there.
      initialise(type, self, at);
    }
    constructor.ifPresent(
        each ->
            interpreter
                .methodRuns()
                .invoke(each, self, arguments, each.declaration().nameSite(), at));
  }

  private static Optional<Statement.ConstructorCall> firstCall(MethodSymbol constructor) {
    return constructor.declaration().body().stream()
        .flatMap(body -> body.statements().stream())
        .filter(Statement.ConstructorCall.class::isInstance)
        .map(Statement.ConstructorCall.class::cast)
        .findFirst();
  }

  static Optional<MethodSymbol> constructor(
      TypeSymbol type, List<AbstractValue> arguments, ExecutionContext at) {
    return CallTargets.best(
        type.declaration().methods(Method.CONSTRUCTOR, arguments.size()).stream()
            .map(method -> new MethodSymbol(type, method))
            .toList(),
        arguments,
        at.state());
  }

  private static void bindComponents(
      TypeSymbol type,
      Optional<MethodSymbol> constructor,
      AbstractValue self,
      List<AbstractValue> arguments,
      ExecutionContext at) {
    List<Variable> components = type.declaration().recordComponents();
    for (int index = 0; index < components.size() && index < arguments.size(); index++) {
      Variable component = components.get(index);
      AbstractValue given = arguments.get(index);
      // A compact constructor may replace a flag or a null, which would decide branches wrongly.
      boolean replaced =
          (isBoolean(component) || given instanceof AbstractValue.Null)
              && constructor.filter(each -> assigns(each, component)).isPresent();
      Fields.write(
          self,
          component.name(),
          replaced ? AbstractValue.derivedFrom(AbstractValue.union(arguments)) : given,
          at.state());
    }
  }

  private static boolean assigns(MethodSymbol constructor, Variable parameter) {
    return constructor.declaration().body().stream()
        .flatMap(body -> TreeWalk.find(Expression.Assignment.class, body))
        .anyMatch(
            it ->
                it.target() instanceof Expression.Name name
                    && name.identifier().equals(parameter.name()));
  }

  /** Runs what {@code this(...)} or {@code super(...)} at the start of a constructor calls. */
  void constructorCall(Statement.ConstructorCall call, ExecutionContext at) {
    List<AbstractValue> arguments = interpreter.evaluateAll(call.arguments(), at);
    TypeSymbol type = at.frame().type();
    Optional<TypeSymbol> target = call.toSuper() ? type.superClass() : Optional.of(type);
    if (target.isEmpty()) {
      interpreter.libraryCalls().constructSuper(type, arguments, call.site(), at);
      return;
    }
    Optional<MethodSymbol> constructor = constructor(target.get(), arguments, at);
    AbstractValue self = at.frame().self();
    apart(at, inside -> construct(target.get(), constructor, self, arguments, inside));
  }

  /** Runs the initialisers of an anonymous class, which see the local variables around it. */
  void initialiseAnonymous(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    apart(at, inside -> runInitialisers(type, self, inside));
  }

  private void initialise(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    apart(
        at,
        inside -> {
          inside.state().enter(Map.of());
          runInitialisers(type, self, inside);
        });
  }

  private void runInitialisers(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    ExecutionContext inside = at.with(at.frame().within(type, self));
    List<Initial> initials = new ArrayList<>();
    for (Variable field : type.declaration().fields()) {
      if (startsFalse(field) && !isSet(field, type, self, at)) {
        Fields.write(self, field.name(), AbstractValue.known("false", field.site()), at.state());
      } else if (!field.isStatic() && field.initialiser().isPresent()) {
        initials.add(new Initial(field.site(), () -> initialise(field, self, inside)));
      }
    }
    for (TypeDeclaration.Initialiser block : type.declaration().initialisers()) {
      if (!block.isStatic()) {
        initials.add(
            new Initial(
                block.body().site(), () -> interpreter.statements().execute(block.body(), inside)));
      }
    }
    initials.stream()
        .sorted(Comparator.comparing(Initial::site))
        .forEach(initial -> initial.code().run());
  }

  private static boolean startsFalse(Variable field) {
    return !field.isStatic()
        && field.initialiser().isEmpty()
        && isBoolean(field)
        && field.annotations().isEmpty();
  }

  private static boolean isBoolean(Variable field) {
    return field.type().simpleName().equals("boolean") && field.type().arrayDepth() == 0;
  }

  /** A default value replaces neither a record's component nor what a super constructor has set. */
  private static boolean isSet(
      Variable field, TypeSymbol type, AbstractValue self, ExecutionContext at) {
    return type.declaration().kind() == TypeDeclaration.Kind.RECORD
        || at.state().objects(self, Instance.class).stream()
            .anyMatch(instance -> instance.fields().containsKey(field.name()));
  }

  /** A field initialiser or an initialiser block; they run in the order of the source. */
  private record Initial(Site site, Runnable code) {}

  private void initialise(Variable field, AbstractValue self, ExecutionContext at) {
    Fields.write(self, field.name(), initialValue(field, at), at.state());
  }

  /** Returns the value that the initialiser of {@code field} gives it. */
  AbstractValue initialValue(Variable field, ExecutionContext at) {
    return field
        .initialiser()
        .map(expression -> interpreter.evaluate(expression, at))
        .map(value -> interpreter.typed(value, field.type(), at))
        .orElseGet(AbstractValue::opaque);
  }
}
