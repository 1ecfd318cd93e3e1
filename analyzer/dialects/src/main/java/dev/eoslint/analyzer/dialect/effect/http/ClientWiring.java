package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.kafka.InjectedBeans;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows a client back to where it is built, to see whether it may have one interceptor. The
 * answer is yes wherever the trail is lost. It reads syntax, since the interpreter does not run the
 * bean methods of clients.
 */
final class ClientWiring {

  private static final int MOST_STEPS = 2_000;

  /** The calls whose result can be set up without a change to their receiver. */
  private static final Set<String> COPIES = Set.of("mutate", "newBuilder", "clone");

  private final Interceptor interceptor;
  private final JavaProject project;

  /** The calls whose results are being followed, innermost first. */
  private final Deque<TypedExpression> entered = new ArrayDeque<>();

  /** What is being followed already, and so adds nothing if the trail returns to it. */
  private final Set<Object> open = new HashSet<>();

  private int steps;

  ClientWiring(Interceptor interceptor) {
    this.interceptor = interceptor;
    this.project = interceptor.type().project();
  }

  /** Returns whether a value may be the interceptor, or a client or request that has it. */
  boolean mayHold(TypedExpression value) {
    Expression code = value.expression();
    if (++steps > MOST_STEPS) {
      return true;
    } else if (code instanceof Expression.Literal || value.types().all(ClientWiring::isPlain)) {
      return false;
    } else if (code.isFunction()) {
      return interceptor.isWrittenIn(value) || mayRegister(value);
    } else if (code instanceof Expression.Creation made) {
      return interceptor.isWrittenIn(value)
          || interceptor.mayBePartOf(value.in().resolve(made.type()))
          || value.arguments().anyMatch(this::mayHold);
    } else if (code instanceof Expression.ClassLiteral literal) {
      return interceptor.mayBePartOf(value.in().resolve(literal.type()));
    } else if (code instanceof Expression.Call call) {
      return resultMayHold(call, value);
    } else if (code instanceof Expression.Conditional choice) {
      return mayHold(value.part(choice.whenTrue())) || mayHold(value.part(choice.whenFalse()));
    } else if (code instanceof Expression.Cast cast) {
      return mayHold(value.part(cast.operand()));
    }
    return value.variable().map(variable -> variableMayHold(variable, value)).orElse(true);
  }

  /** Returns whether what a method returns may hold the interceptor. */
  boolean mayBeMadeBy(MethodSymbol method) {
    if (!open.add(method)) {
      return false;
    }
    boolean holds = StepBack.toResults(method).stream().anyMatch(this::mayHold);
    open.remove(method);
    return holds;
  }

  private static boolean isPlain(JavaType type) {
    return LibraryName.PLAIN_CLIENT_SETTING.matches(type.simpleName());
  }

  private boolean resultMayHold(Expression.Call call, TypedExpression value) {
    List<MethodSymbol> callees =
        value.callees().stream().filter(callee -> callee.declaration().body().isPresent()).toList();
    if (!callees.isEmpty()) {
      entered.push(value);
      boolean holds = callees.stream().anyMatch(this::mayBeMadeBy);
      entered.pop();
      return holds;
    }
    Optional<TypedExpression> receiver = value.receiver();
    if (receiver.filter(ClientWiring::isTypeName).isPresent()) {
      return receiver.get().types().any(interceptor::mayBePartOf)
          || value.arguments().anyMatch(this::mayHold);
    }
    return receiver.map(this::mayHold).orElse(true)
        || (LibraryName.CLIENT_SETUP_METHOD.matches(call.name())
            && value.arguments().anyMatch(this::mayHold));
  }

  private static boolean isTypeName(TypedExpression scope) {
    return scope.variable().isEmpty()
        && scope.expression().dottedName().isPresent()
        && scope
            .expression()
            .lastName()
            .filter(name -> Character.isUpperCase(name.charAt(0)))
            .isPresent();
  }

  /** Returns whether a function, such as a customizer, may register or run the interceptor. */
  private boolean mayRegister(TypedExpression function) {
    if (function.expression() instanceof Expression.Lambda lambda) {
      return mayRegister(TreeWalk.find(Expression.Call.class, lambda.body()).map(function::part));
    }
    List<MethodSymbol> methods = function.callees().found();
    return methods.isEmpty()
        ? function.receiver().filter(scope -> !isTypeName(scope) && mayHold(scope)).isPresent()
        : methods.stream().anyMatch(this::mayRegister);
  }

  private boolean mayRegister(MethodSymbol method) {
    if (!open.add(method)) {
      return false;
    }
    boolean registers =
        (interceptor.function().isEmpty() && method.owner().equals(interceptor.type()))
            || mayRegister(method.partsOf(Expression.Call.class));
    open.remove(method);
    return registers;
  }

  private boolean mayRegister(Stream<TypedExpression> calls) {
    return calls.anyMatch(call ->
        call.ownCallees().stream().anyMatch(this::mayRegister)
            || call.receiver()
                .filter(scope -> scope.types().any(interceptor::mayBePartOf))
                .isPresent()
            || (isRegistration(call) && call.arguments().anyMatch(this::mayHold)));
  }

  private static boolean isRegistration(TypedExpression call) {
    return call.expression()
            .methodName()
            .filter(LibraryName.INTERCEPTOR_REGISTRATION::matches)
            .isPresent()
        || registersInList(call);
  }

  private static boolean registersInList(TypedExpression call) {
    return call.expression().methodName().filter(name -> name.startsWith("add")).isPresent()
        && call.receiver().filter(list -> !list.expression().isCallOf("getHeaders")).isPresent();
  }

  private boolean variableMayHold(VariableSymbol variable, TypedExpression use) {
    if (variable.type().symbol().filter(TypeSymbol::isConcreteClass).isPresent()
        && interceptor.mayBePartOf(variable.type())) {
      return true;
    } else if (!open.add(variable)) {
      return false;
    }
    boolean holds = mayBeGiven(variable) || mayBeSetUp(variable, use);
    open.remove(variable);
    return holds;
  }

  private boolean mayBeGiven(VariableSymbol variable) {
    List<TypedExpression> values = StepBack.toValues(variable);
    if (variable instanceof LocalSymbol local && local.parameterOf().isPresent()) {
      return values.stream().anyMatch(this::mayHold) || mayBePassed(local);
    } else if (values.isEmpty()) {
      return variable instanceof LocalSymbol || mayBeInjected(variable);
    }
    return values.stream().anyMatch(this::mayHold);
  }

  private boolean mayBePassed(LocalSymbol parameter) {
    MethodSymbol method = parameter.parameterOf().orElseThrow();
    if (method.declaration().hasAnnotation("Bean")) {
      return mayBeInjected(parameter);
    }
    Optional<TypedExpression> caller =
        entered.stream().filter(call -> call.callees().any(method::equals)).findFirst();
    List<TypedExpression> calls = caller.map(List::of).orElseGet(() -> method.calls().toList());
    return calls.isEmpty()
        ? mayBeInjected(parameter)
        : calls.stream()
            .anyMatch(call -> StepBack.toArgument(parameter, call).map(this::mayHold).orElse(true));
  }

  /** Returns whether a call on or with a variable may add the interceptor to its value. */
  private boolean mayBeSetUp(VariableSymbol variable, TypedExpression use) {
    Stream<TypedExpression> calls =
        variable instanceof LocalSymbol
            ? use.method().stream().flatMap(method -> method.partsOf(Expression.Call.class))
            : Stream.of(variable.owner(), use.in())
                .distinct()
                .flatMap(type ->
                    type.find(Expression.Call.class).map(call -> new TypedExpression(call, type)));
    return calls.anyMatch(call -> maySetUp(call, variable));
  }

  private boolean maySetUp(TypedExpression call, VariableSymbol variable) {
    if (variable.type().simpleName().equals("RestTemplateBuilder")) {
      // It is immutable, so only what its calls return has their interceptors.
      return false;
    } else if (call.expression()
            .methodName()
            .filter(LibraryName.CLIENT_SETUP_METHOD::matches)
            .isPresent()
        && rootOf(call).filter(root -> root.names(variable.declaration())).isPresent()) {
      return call.arguments().anyMatch(this::mayHold);
    } else if (call.arguments().noneMatch(argument -> argument.names(variable.declaration()))) {
      return false;
    }
    List<MethodSymbol> helpers = call.callees().found();
    return helpers.isEmpty()
        ? call.expression().isCallOf("customize")
        : helpers.stream()
            .anyMatch(helper -> helper.declaration().body().isEmpty() || mayRegister(helper));
  }

  /** Returns what a chain of calls starts from, unless it works on a copy of that. */
  private static Optional<TypedExpression> rootOf(TypedExpression chain) {
    if (!(chain.expression() instanceof Expression.Call call)) {
      return Optional.of(chain);
    }
    return COPIES.contains(call.name())
        ? Optional.empty()
        : chain.receiver().flatMap(ClientWiring::rootOf);
  }

  private boolean mayBeInjected(VariableSymbol variable) {
    JavaType type = variable.type();
    if (type.symbol().filter(TypeSymbol::isConcreteClass).isPresent()) {
      return false;
    } else if (type.symbol().filter(FeignConfigurations::isClient).isPresent()) {
      return new FeignConfigurations(interceptor).mayApplyTo(type.symbol().orElseThrow());
    }
    List<MethodSymbol> beans =
        BeanAddress.beansOf(type.simpleName(), project)
            .filter(bean -> bean.returnType().name().equals(type.name()))
            .toList();
    if (beans.isEmpty()) {
      return !LibraryName.BUILDER_OF_BOOT.matches(type.name()) || mayBeCustomized();
    }
    Optional<MethodSymbol> chosen =
        InjectedBeans.choose(
            variable.declaration(), variable.declaration().type(), variable.owner(), beans);
    return chosen.map(List::of).orElse(beans).stream().anyMatch(this::mayBeMadeBy)
        || (chosen.isEmpty() && interceptor.type().superTypeNames().contains(type.name()))
        || (type.simpleName().equals("RestTemplate") && mayBeAddedToBean());
  }

  /** Spring Boot applies each customizer to the builders that it injects. */
  private boolean mayBeCustomized() {
    return Stream.of("RestClientCustomizer", "RestTemplateCustomizer", "WebClientCustomizer")
        .anyMatch(name ->
            BeanAddress.beansOf(name, project).anyMatch(this::mayBeMadeBy)
                || project
                    .typesMentioning(name)
                    .filter(type ->
                        type.allSuperTypes().anyMatch(parent -> parent.simpleName().equals(name)))
                    .flatMap(TypeSymbol::declaredMethods)
                    .anyMatch(this::mayRegister));
  }

  /** Any class that gets a {@code RestTemplate} can add to its interceptors. */
  private boolean mayBeAddedToBean() {
    return Stream.of("getInterceptors", "setInterceptors")
        .flatMap(project::typesMentioning)
        .flatMap(TypeSymbol::declaredMethods)
        .flatMap(method -> method.partsOf(Expression.Call.class))
        .filter(ClientWiring::changesInterceptors)
        .filter(call -> rootOf(call).filter(ClientWiring::isMadeHere).isEmpty())
        .anyMatch(call -> call.arguments().anyMatch(this::mayHold));
  }

  private static boolean changesInterceptors(TypedExpression call) {
    return call.expression().isCallOf("setInterceptors")
        || call.receiver()
            .filter(list -> list.expression().isCallOf("getInterceptors"))
            .isPresent();
  }

  private static boolean isMadeHere(TypedExpression template) {
    return template
        .variable()
        .flatMap(VariableSymbol::initializer)
        .filter(value ->
            value.expression() instanceof Expression.Creation
                || value.expression().isCallOf("build"))
        .isPresent();
  }
}
