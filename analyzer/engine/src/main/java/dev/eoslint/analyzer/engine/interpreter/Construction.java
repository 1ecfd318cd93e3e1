package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.dispatch.Overloads;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Interprets the construction of an object of a project class: it allocates the object, and runs
 * super constructors, field initializers, initializer blocks and the constructor in Java's order.
 */
record Construction(Interpreter interpreter) {

  /** Creates an instance as {@code new} does. */
  AbstractValue create(
      TypeSymbol type, EvaluatedCall call, AbstractValue outer, ExecutionContext at) {
    Map<String, AbstractValue> captured =
        type.isLocal() ? at.state().locals().variables() : Map.of();
    AbstractValue self =
        at.state()
            .reference(
                new Instance(
                    type,
                    EnclosingInstances.remembered(outer, captured),
                    Optional.of(call.site())));
    apart(at, inside -> construct(type, call, self, inside));
    return self;
  }

  /** Runs the constructor that {@code call} means, or each that it can mean. */
  void construct(TypeSymbol type, EvaluatedCall call, AbstractValue self, ExecutionContext at) {
    List<MethodSymbol> fitting =
        Overloads.best(
            type.declaration().methods(Method.CONSTRUCTOR, call.arguments().size()).stream()
                .map(method -> new MethodSymbol(type, method))
                .toList(),
            call,
            at.state());
    if (fitting.isEmpty()) {
      construct(type, Optional.empty(), self, call.arguments(), at);
      return;
    }
    interpreter
        .dispatch()
        .onOverloads(
            fitting,
            call.site(),
            (constructor, path) -> {
              interpreter.recorder().constructs(call.site(), constructor);
              construct(type, Optional.of(constructor), self, call.arguments(), path);
              return self;
            },
            at);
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
    if (constructor.isEmpty()) {
      bindComponents(type, self, arguments, at);
    }
    // An anonymous class hands its arguments to its super class.
    EvaluatedCall implicit =
        new EvaluatedCall(
            Method.CONSTRUCTOR,
            constructor.isEmpty() ? arguments : List.of(),
            type.declaration().nameSite());
    Optional<Statement.ConstructorCall> first = constructor.flatMap(Construction::firstCall);
    if (first.isEmpty()) {
      type.superClass()
          .filter(parent -> !parent.isInterface())
          .ifPresentOrElse(
              parent -> construct(parent, implicit, self, at),
              () ->
                  interpreter
                      .libraryCalls()
                      .constructSuper(
                          type,
                          List.of(),
                          type.declaration().nameSite(),
                          at.with(at.frame().within(type, self))));
      initialise(type, self, at);
    }
    constructor.ifPresent(each ->
        interpreter.methodRuns().invoke(each, self, arguments, each.declaration().nameSite(), at));
  }

  private static Optional<Statement.ConstructorCall> firstCall(MethodSymbol constructor) {
    return constructor.declaration().body().stream()
        .flatMap(body -> body.statements().stream())
        .filter(Statement.ConstructorCall.class::isInstance)
        .map(Statement.ConstructorCall.class::cast)
        .findFirst();
  }

  private static void bindComponents(
      TypeSymbol type, AbstractValue self, List<AbstractValue> arguments, ExecutionContext at) {
    List<Variable> components = type.declaration().recordComponents();
    for (int index = 0; index < components.size() && index < arguments.size(); index++) {
      Fields.write(self, components.get(index).name(), arguments.get(index), at.state());
    }
  }

  /** Runs what {@code this(...)} or {@code super(...)} at the start of a constructor calls. */
  void constructorCall(Statement.ConstructorCall call, ExecutionContext at) {
    EvaluatedCall evaluated =
        interpreter.calls().evaluated(Method.CONSTRUCTOR, call.arguments(), call.site(), at);
    TypeSymbol type = at.frame().type();
    AbstractValue self = at.frame().self();
    (call.toSuper() ? type.superClass() : Optional.of(type))
        .ifPresentOrElse(
            target -> apart(at, inside -> construct(target, evaluated, self, inside)),
            () ->
                interpreter
                    .libraryCalls()
                    .constructSuper(type, evaluated.arguments(), call.site(), at));
    if (call.toSuper()) {
      initialise(type, self, at);
    }
  }

  /** Runs the initialisers of an anonymous class, which see the local variables around it. */
  void initialiseAnonymous(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    apart(
        at,
        inside -> {
          EnclosingInstances.rememberCreator(inside);
          runInitialisers(type, self, inside);
        });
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
        Fields.write(
            self,
            new FieldSymbol(type, field),
            AbstractValue.known("false", field.site()),
            at.state());
      } else if (isLazyValue(field, type) && !isSet(field, type, self, at)) {
        // Made at once, an empty list is one object on all paths, whichever asks for it first.
        FieldSymbol lazy = new FieldSymbol(type, field);
        AbstractValue value =
            LazyGetters.timelessValue(lazy)
                .map(creation -> interpreter.evaluate(creation, inside))
                .orElseGet(AbstractValue.Null::new);
        Fields.write(self, lazy, value, at.state());
      } else if (isLazyClient(field, type, self, at) && !isSet(field, type, self, at)) {
        Fields.write(self, new FieldSymbol(type, field), new AbstractValue.Null(), at.state());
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

  /**
   * A client field without a value is otherwise taken to be injected. Where a method tests for
   * {@code null} and assigns it, the field of a new object is waiting for its first use.
   */
  private boolean isLazyClient(
      Variable field, TypeSymbol type, AbstractValue self, ExecutionContext at) {
    return !field.isStatic()
        && field.initialiser().isEmpty()
        && field.annotations().isEmpty()
        && interpreter.relevance().isClient(type.resolve(field.type()))
        && at.state().object(self, Instance.class).filter(Instance::isCreated).isPresent()
        && at.state().objects(self, Instance.class).stream()
            .flatMap(it -> it.type().lineage().stream())
            .flatMap(it -> it.declaration().methods().stream())
            .filter(method -> !method.isConstructor() && method.body().isPresent())
            .anyMatch(method -> assignsIfNull(method, field.name()));
  }

  /** Nothing injects a field that only its lazy getter sets, so that getter is seen to run. */
  private boolean isLazyValue(Variable field, TypeSymbol type) {
    return !field.isStatic()
        && field.initialiser().isEmpty()
        && !Character.isLowerCase(field.type().simpleName().charAt(0))
        && interpreter.laterChanges().writes().isLazy(new FieldSymbol(type, field));
  }

  private static boolean assignsIfNull(Method method, String field) {
    return TreeWalk.find(Expression.Binary.class, method).anyMatch(test -> test.right().isNull())
        && TreeWalk.find(Expression.Assignment.class, method)
            .filter(assignment -> !assignment.value().isNull())
            // A setter gets its client from other code.
            .filter(assignment ->
                method.parameters().stream().noneMatch(it -> assignment.value().isName(it.name())))
            .anyMatch(assignment -> assignment.target().variableName().equals(Optional.of(field)));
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
    AbstractValue value = initialValue(field, at);
    // Lombok evaluates the initialiser of a lazy getter on the first call.
    boolean lazy =
        field.annotations().stream().anyMatch(each -> AnnotationMembers.isTrue(each, "lazy"));
    Fields.write(
        self,
        new FieldSymbol(at.frame().type(), field),
        lazy ? Constants.forgotten(value, at.state()) : value,
        at.state());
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
