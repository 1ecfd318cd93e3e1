package dev.eoslint.analyzer.analysis.supply;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Traces a value of a library back to its public interface. The caller supplies a text if it gives
 * a part of it, and a map if it can put any key. That must hold on every way to the value, so one
 * that the library may also make itself is not supplied.
 */
final class SuppliedValues {
  private static final int MOST_STEPS = 400;

  /** The methods of other libraries whose result or receiver takes over what an argument holds. */
  private static final Set<String> PASSING =
      Set.of(
          "append",
          "checkNotNull",
          "concat",
          "copyOf",
          "format",
          "formatted",
          "join",
          "load",
          "ofNullable",
          "putAll",
          "requireNonNull",
          "unmodifiableMap",
          "valueOf");

  /** Under these, a container makes the call, and may pass an object of the library itself. */
  private static final Set<String> MANAGED =
      Set.of(
          "ApplicationScoped",
          "Autowired",
          "Bean",
          "Component",
          "Configuration",
          "Inject",
          "Named",
          "Produces",
          "Provides",
          "Resource",
          "RestController",
          "Service",
          "Singleton");

  private final Set<VariableSymbol> onTheWay = new HashSet<>();
  private int steps;

  private SuppliedValues() {}

  /** Returns whether the users of the library supply this value. */
  static boolean include(TypedExpression value) {
    return new SuppliedValues().isSupplied(value);
  }

  /** Returns whether the users of the library supply this parameter. */
  static boolean include(VariableSymbol parameter) {
    return new SuppliedValues().isSupplied(parameter);
  }

  private boolean isSupplied(TypedExpression code) {
    if (++steps > MOST_STEPS) {
      return false;
    }
    return switch (code.expression()) {
      case Expression.Cast cast -> isSupplied(code.part(cast.operand()));
      case Expression.Assignment change -> isSupplied(code.part(change.value()));
      case Expression.Conditional choice ->
          areAllSupplied(Stream.of(choice.whenTrue(), choice.whenFalse()).map(code::part));
      case Expression.Binary sum ->
          sum.operator().equals("+")
              && Stream.of(sum.left(), sum.right()).map(code::part).anyMatch(this::isSupplied);
      case Expression.Creation _ -> code.arguments().limit(1).anyMatch(this::isSupplied);
      case Expression.Call call -> isResultSupplied(code, call);
      default ->
          code.variables().complete() && code.variable().filter(this::isSupplied).isPresent();
    };
  }

  private boolean areAllSupplied(Stream<TypedExpression> values) {
    List<TypedExpression> all =
        values.filter(value -> !isBlank(value) && !isRandom(value)).toList();
    return !all.isEmpty() && all.stream().allMatch(this::isSupplied);
  }

  /** Returns whether it is null, or is built without any value. */
  private static boolean isBlank(TypedExpression value) {
    return value.expression().isNull()
        || (value.expression().isCallOf("build")
            && value.callees().any(method -> method.declaration().isGenerated())
            && value
                .receiver()
                .filter(start -> start.expression().isCallOf("builder"))
                .isPresent());
  }

  /** Returns whether a fallback includes a new UUID, and so needs no question either. */
  private static boolean isRandom(TypedExpression value) {
    return Syntax.partsOf(value.expression()).stream().anyMatch(part -> part.isCallOf("randomUUID"))
        && !(value.expression() instanceof Expression.Conditional);
  }

  private boolean isResultSupplied(TypedExpression code, Expression.Call call) {
    List<TypedExpression> results =
        code.callees().stream().flatMap(SuppliedValues::resultsOf).toList();
    if (!results.isEmpty()) {
      return areAllSupplied(results.stream());
    }
    return (!code.ownCallees().isEmpty() && code.callees().all(SuppliedValues::isLeftToSubclass))
        || code.receiver().filter(this::isSupplied).isPresent()
        || (PASSING.contains(call.name()) && code.arguments().anyMatch(this::isSupplied));
  }

  private static boolean isLeftToSubclass(MethodSymbol method) {
    TypeSymbol owner = method.owner();
    return method.declaration().modifiers().contains("abstract")
        && isPublic(method)
        && owner.project().subtypesOf(owner).findAny().isEmpty()
        && owner.project().anonymousSubtypesOf(owner).findAny().isEmpty();
  }

  private static Stream<TypedExpression> resultsOf(MethodSymbol method) {
    return StepBack.toResults(method).stream();
  }

  /** A variable that is met again adds no further way, as in {@code id = id.trim()}. */
  private boolean isSupplied(VariableSymbol variable) {
    if (!onTheWay.add(variable)) {
      return true;
    }
    boolean supplied = isBoundToProperties(variable) || isFilled(variable) || isAssigned(variable);
    onTheWay.remove(variable);
    return supplied;
  }

  /** Returns whether Spring fills it from the application's properties, without a default. */
  private static boolean isBoundToProperties(VariableSymbol variable) {
    return (variable.type().name().matches("org\\.springframework\\.boot\\..*\\.KafkaProperties")
            && variable.initializer().isEmpty())
        || variable.declaration().annotations().stream()
            .filter(annotation -> annotation.simpleName().equals("Value"))
            .flatMap(annotation -> ConstantTexts.in(annotation, variable.owner(), "value").stream())
            .anyMatch(text -> text.matches("\\$\\{[\\w.-]+:?}"));
  }

  /** Returns whether it is a map that takes over all entries of a supplied one. */
  private boolean isFilled(VariableSymbol map) {
    return map.owner()
        .find(Expression.Call.class)
        .filter(call -> call.name().equals("putAll") || call.name().equals("load"))
        .map(call -> new TypedExpression(call, map.owner()))
        .filter(call -> call.receiver().filter(it -> it.names(map.declaration())).isPresent())
        .anyMatch(call -> call.arguments().anyMatch(this::isSupplied));
  }

  private boolean isAssigned(VariableSymbol variable) {
    Stream<TypedExpression> values = StepBack.toValues(variable).stream();
    Optional<MethodSymbol> method =
        variable instanceof LocalSymbol local ? local.parameterOf() : Optional.empty();
    if (method.isEmpty() && isComponent(variable)) {
      return isComponentSupplied(variable);
    } else if (method.isEmpty()) {
      return areAllSupplied(values);
    }
    List<TypedExpression> given =
        Stream.concat(values, argumentsFor((LocalSymbol) variable, method.get())).toList();
    return !isManaged(method.get())
        && (isPublic(method.get())
            ? given.stream().allMatch(value -> isBlank(value) || isSupplied(value))
            : areAllSupplied(given.stream()));
  }

  private static boolean isComponent(VariableSymbol variable) {
    return variable instanceof TypeSymbol.FieldSymbol
        && variable.owner().declaration().kind() == TypeDeclaration.Kind.RECORD
        && !variable.declaration().isStatic();
  }

  /** A record that has a constructor of its own may fill in a default there. */
  private boolean isComponentSupplied(VariableSymbol component) {
    TypeSymbol type = component.owner();
    int index = type.declaration().fields().indexOf(component.declaration());
    return type.declaration().modifiers().contains("public")
        && type.declaredMethods(Method::isConstructor)
            .allMatch(each -> each.declaration().isGenerated())
        && type.project()
            .typesMentioning(type.declaration().name())
            .flatMap(user ->
                user.find(Expression.Creation.class)
                    .filter(made -> user.resolve(made.type()).is(type.qualifiedName()))
                    .map(made -> new TypedExpression(made, user)))
            .allMatch(made -> made.arguments().skip(index).limit(1).anyMatch(this::isSupplied));
  }

  private static Stream<TypedExpression> argumentsFor(LocalSymbol parameter, MethodSymbol method) {
    return method.calls().map(call -> StepBack.toArgument(parameter, call).orElse(call));
  }

  private static boolean isManaged(MethodSymbol method) {
    Method code = method.declaration();
    return Stream.concat(
            code.annotations().stream(),
            method.owner().declaration().annotations().stream().filter(_ -> code.isConstructor()))
        .map(Annotation::simpleName)
        .anyMatch(MANAGED::contains);
  }

  private static boolean isPublic(MethodSymbol method) {
    Set<String> modifiers = method.declaration().modifiers();
    TypeSymbol owner = method.owner();
    return (modifiers.contains("public")
            || modifiers.contains("protected")
            || owner.isInterface()
            || method.declaration().isGenerated())
        && owner.enclosing().anyMatch(type -> type.declaration().modifiers().contains("public"));
  }
}
