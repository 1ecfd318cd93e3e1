package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.query.Lifecycle;
import dev.eoslint.analyzer.engine.spi.AnnotationRole;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the symbolic inputs of an entry point: its parameters, and the objects that a framework
 * or an unknown caller supplies. It constructs a service object as a dependency injection container
 * would, with injected fields and initialization methods.
 */
final class SymbolicInputs {

  private final Interpreter interpreter;
  private final FieldChanges fieldChanges;
  private final ConstructedBeans beans;
  private final PassedSettings passed;
  private final Map<String, List<LibrarySemantics>> following = new HashMap<>();
  private final Map<TypeSymbol, Lifecycle> lifecycles = new HashMap<>();
  private final Set<TypeSymbol> inCreation = new HashSet<>();

  SymbolicInputs(Interpreter interpreter, FieldChanges fieldChanges, ConstructedBeans beans) {
    this.interpreter = interpreter;
    this.beans = beans;
    this.passed = new PassedSettings(interpreter);
    this.fieldChanges = fieldChanges;
  }

  /** Returns the arguments that an unseen caller or a framework passes to {@code method}. */
  List<AbstractValue> parameters(MethodSymbol method, State state, Frame frame) {
    List<AbstractValue> arguments = new ArrayList<>();
    for (Variable parameter : method.declaration().parameters()) {
      arguments.add(
          interpreter
              .injected(withPropertyOf(method, parameter), method.owner(), state, frame)
              .or(() -> passed.of(method, arguments.size(), state))
              .orElseGet(() -> fromOutside(parameter, method.owner(), state)));
    }
    return frame.scopes().isEmpty()
        ? interpreter.semantics().passedIn(method, arguments, state, frame)
        : arguments;
  }

  /** The property that a setter names is that of its parameter. */
  private Variable withPropertyOf(MethodSymbol method, Variable parameter) {
    List<Annotation> ofMethod = method.declaration().annotations();
    return namesProperty(ofMethod) && !namesProperty(parameter.annotations())
        ? new Variable(
            parameter.site(),
            parameter.name(),
            parameter.type(),
            Optional.empty(),
            parameter.modifiers(),
            ofMethod)
        : parameter;
  }

  private boolean namesProperty(List<Annotation> annotations) {
    return !annotations.isEmpty()
        && annotations.stream()
            .map(Annotation::simpleName)
            .anyMatch(interpreter.framework().annotations(AnnotationRole.PROPERTY)::contains);
  }

  private AbstractValue fromOutside(Variable variable, TypeSymbol owner, State state) {
    return materialise(
        AbstractValue.opaque().withTerm(Optional.of(Term.ofParameter(variable.name()))),
        owner.resolve(variable.type()),
        state);
  }

  /** Returns {@code value} with its type, as an object if some semantics must tell it apart. */
  AbstractValue materialise(AbstractValue value, JavaType type, State state) {
    if (!(value instanceof AbstractValue.Opaque opaque)) {
      return value;
    }
    for (LibrarySemantics semantics : following(type)) {
      Optional<HeapObject> object = semantics.symbolic(type);
      if (object.isPresent()) {
        AbstractValue.Reference reference = state.reference(object.get());
        semantics
            .statusFromOutside(type)
            .ifPresent(status -> state.setStatus(reference.id(), status));
        return reference;
      }
    }
    // The caller of a method such as <T> T lookUp(Class<T>) knows the type better than the method.
    // A project class stays unknown: the elements of a loop would seem to hold one and the same
    // client.
    JavaType known = opaque.type().filter(first -> !first.isVague() || hasCode(type)).orElse(type);
    return opaque.as(Optional.of(known));
  }

  /** A library implements an interface that no class of the project does. */
  private static boolean hasCode(JavaType type) {
    return type.symbol()
        .filter(own -> !own.isInterface() || own.project().subtypesOf(own).findAny().isPresent())
        .isPresent();
  }

  /** Returns the one instance of {@code type} that a container or unseen caller made. */
  AbstractValue singleton(TypeSymbol type, State state) {
    return interpreter.framework().heirsOf(type).stream()
        .map(heir -> instanceOf(heir, state))
        .reduce(AbstractValue::join)
        .orElseGet(() -> instanceOf(type, state));
  }

  /** Returns an object of which only the injected properties are known. None of its code runs. */
  AbstractValue withProperties(TypeSymbol type, State state) {
    AbstractValue self = state.reference(new Instance(type, Map.of(), Optional.empty()));
    for (FieldSymbol field : FieldChanges.instanceFields(type)) {
      if (namesProperty(field.declaration().annotations())) {
        interpreter
            .injected(field.declaration(), type, state, Frame.startup(type, self))
            .ifPresent(value -> Fields.write(self, field, value, state));
      }
    }
    return self;
  }

  private AbstractValue instanceOf(TypeSymbol type, State state) {
    return state
        .singleton(type.qualifiedName())
        .<AbstractValue>map(AbstractValue.Reference::new)
        .orElseGet(() -> beans.get(type, state, () -> construct(type, state)));
  }

  private AbstractValue construct(TypeSymbol type, State state) {
    Locals caller = state.locals();
    AbstractValue self =
        interpreter
            .framework()
            .makerOf(type)
            .flatMap(maker -> make(type, maker, state))
            .orElseGet(() -> instantiate(type, state));
    state.restore(caller);
    return self;
  }

  /** The method chooses the arguments of the constructor, and the container does the rest. */
  private Optional<AbstractValue> make(TypeSymbol type, MethodSymbol maker, State state) {
    if (!inCreation.add(type)) {
      return Optional.empty();
    }
    try {
      State trial = state.fork();
      AbstractValue owner =
          maker.declaration().isStatic()
              ? new AbstractValue.Null()
              : singleton(maker.owner(), trial);
      ExecutionContext at =
          new ExecutionContext(trial, Frame.startup(maker.owner(), owner), Exits.uncaught());
      AbstractValue self =
          interpreter
              .methodRuns()
              .invoke(
                  maker,
                  owner,
                  parameters(maker, trial, at.frame()),
                  maker.declaration().nameSite(),
                  at);
      if (!trial.isReachable()
          || trial
              .object(self, Instance.class)
              .filter(made -> made.type().equals(type))
              .isEmpty()) {
        return Optional.empty();
      }
      state.become(trial);
      state.rememberSingleton(type.qualifiedName(), self.references().get(0));
      ExecutionContext own =
          new ExecutionContext(state, Frame.startup(type, self), Exits.uncaught());
      injectFields(type, self, own);
      start(type, self, own);
      return Optional.of(self);
    } finally {
      inCreation.remove(type);
    }
  }

  private AbstractValue instantiate(TypeSymbol type, State state) {
    int id = state.allocate(new Instance(type, Map.of(), Optional.empty()));
    state.rememberSingleton(type.qualifiedName(), id);
    AbstractValue self = new AbstractValue.Reference(id);
    if (type.declaration().kind() == TypeDeclaration.Kind.CLASS
        || type.declaration().kind() == TypeDeclaration.Kind.RECORD) {
      ExecutionContext at =
          new ExecutionContext(state, Frame.startup(type, self), Exits.uncaught());
      injectFields(type, self, at);
      Optional<MethodSymbol> constructor = lifecycle(type).constructor();
      List<AbstractValue> arguments =
          constructor.map(each -> parameters(each, state, at.frame())).orElseGet(List::of);
      interpreter.construction().construct(type, constructor, self, arguments, at);
      start(type, self, at);
    }
    return self;
  }

  private void start(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    replaceInitialValues(type, self, at);
    List<Lifecycle.Starter> starters = lifecycle(type).starters();
    if (interpreter.framework().fills(type)) {
      interpreter.laterChanges().forget(type, self, at.state(), MutableFields.Setters.BINDER);
      interpreter.framework().fill(self, type, at.state());
      starters.forEach(starter -> runUnlessItRejects(starter, self, at));
      openLazyClients(type, self, at);
    } else {
      starters.forEach(starter -> runIfDue(starter, self, at));
      openLazyClients(type, self, at);
      Map<FieldSymbol, ConfigMap> settings = new LinkedHashMap<>();
      for (FieldSymbol field : FieldChanges.instanceFields(type)) {
        passed.in(field, self, fieldChanges, at.state()).ifPresent(map -> settings.put(field, map));
      }
      interpreter
          .laterChanges()
          .forget(
              type,
              self,
              at.state(),
              interpreter.framework().manages(type) || getsProperties(type)
                  ? MutableFields.Setters.PROJECT
                  : MutableFields.Setters.ANYONE);
      settings.forEach((field, map) -> holdSettings(self, field, map, at.state()));
    }
  }

  /** The method that fills the field may ask whether it has run before, so that stays open. */
  private static void holdSettings(
      AbstractValue self, FieldSymbol field, ConfigMap map, State state) {
    AbstractValue settings = state.reference(map.escaped());
    Fields.write(
        self,
        field,
        field.declaration().isFinal()
                || field.declaration().initialiser().filter(code -> !code.isNull()).isPresent()
            ? settings
            : AbstractValue.join(settings, new AbstractValue.Null()),
        state);
  }

  /** Returns whether a field gets its value when a container makes the bean of {@code type}. */
  boolean isSetAtStartup(FieldSymbol field, TypeSymbol type) {
    return namesProperty(field.declaration().annotations())
        || interpreter.framework().fills(type)
        || (interpreter.framework().manages(type)
            && (field.declaration().isFinal() || field.type().is("java.lang.String")));
  }

  private boolean getsProperties(TypeSymbol type) {
    return type.lineage().stream()
        .flatMap(each -> each.declaration().fields().stream())
        .anyMatch(field -> namesProperty(field.annotations()));
  }

  /** A container injects a property after the field's initializer has run. */
  private void replaceInitialValues(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    for (TypeSymbol declaring : type.lineage()) {
      for (Variable field : declaring.declaration().fields()) {
        if (field.initialiser().isPresent()
            && !field.isStatic()
            && !field.isFinal()
            && namesProperty(field.annotations())) {
          interpreter
              .injected(field, declaring, at.state(), at.frame())
              .ifPresent(value ->
                  Fields.write(self, new FieldSymbol(declaring, field), value, at.state()));
        }
      }
    }
  }

  /** Where a validation rejects the settings in the files, a deployment supplies others. */
  private void runUnlessItRejects(
      Lifecycle.Starter starter, AbstractValue self, ExecutionContext at) {
    State before = at.state().fork();
    runIfDue(starter, self, at);
    if (!at.state().isReachable()) {
      at.state().become(before);
    }
  }

  /** All methods share the client in a memoizing supplier, whichever of them asks for it first. */
  private void openLazyClients(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    for (TypeSymbol declaring : type.lineage()) {
      for (FieldSymbol field : FieldChanges.instanceFields(declaring)) {
        if (field.type().arguments().stream().anyMatch(interpreter.relevance()::isClient)) {
          at.state()
              .object(self, Instance.class)
              .map(instance -> instance.fields().get(field.declaration().name()))
              .ifPresent(holder ->
                  getterOf(holder, at.state())
                      .map(getter ->
                          new EvaluatedCall(getter, List.of(), field.declaration().site()))
                      .ifPresent(call -> interpreter.dispatch().call(holder, call, at)));
        }
      }
    }
  }

  /** A library's memoizer is the only supplier that is an object of the heap and no closure. */
  private Optional<String> getterOf(AbstractValue holder, State state) {
    if (state
        .object(holder, HeapObject.LibraryObject.class)
        .filter(object -> object.type().is("java.util.function.Supplier"))
        .isPresent()) {
      return Optional.of("get");
    }
    return state.objects(holder, Instance.class).stream()
        .flatMap(instance -> instance.type().lineage().stream())
        .flatMap(TypeSymbol::declaredMethods)
        .filter(interpreter.laterChanges().writes()::isLazyGetter)
        .map(getter -> getter.declaration().name())
        .findFirst();
  }

  private Lifecycle lifecycle(TypeSymbol type) {
    return lifecycles.computeIfAbsent(type, this::findLifecycle);
  }

  private void injectFields(TypeSymbol type, AbstractValue self, ExecutionContext at) {
    for (TypeSymbol declaring : type.lineage()) {
      for (Variable field : declaring.declaration().fields()) {
        FieldSymbol symbol = new FieldSymbol(declaring, field);
        boolean open =
            isOpen(field.name(), self, at.state())
                || !type.field(field.name()).equals(Optional.of(symbol));
        if (field.initialiser().isEmpty() && !field.isStatic() && open) {
          interpreter
              .injected(field, declaring, at.state(), at.frame())
              .ifPresent(value -> Fields.write(self, symbol, value, at.state()));
        }
      }
    }
  }

  /** What opens a client only runs where construction has left that open. */
  private void runIfDue(Lifecycle.Starter starter, AbstractValue self, ExecutionContext at) {
    if (starter.runs(field -> isOpen(field, self, at.state()))) {
      MethodSymbol method = starter.method();
      List<AbstractValue> arguments = parameters(method, at.state(), at.frame());
      interpreter.methodRuns().invoke(method, self, arguments, method.declaration().nameSite(), at);
    }
  }

  private Lifecycle findLifecycle(TypeSymbol type) {
    return Lifecycle.of(
        type,
        interpreter.framework().annotations(AnnotationRole.INJECTED_CONSTRUCTOR),
        fieldChanges,
        field -> !following(field).isEmpty());
  }

  /** Returns the semantics that tell objects of {@code type} apart. */
  private List<LibrarySemantics> following(JavaType type) {
    return following.computeIfAbsent(
        type.name(),
        name ->
            interpreter.semantics().parts().stream()
                .filter(each -> each.symbolic(type).isPresent())
                .toList());
  }

  private static boolean isOpen(String field, AbstractValue self, State state) {
    return state.objects(self, Instance.class).stream()
        .map(instance -> instance.fields().get(field))
        .allMatch(value -> value == null || value instanceof AbstractValue.Null);
  }
}
