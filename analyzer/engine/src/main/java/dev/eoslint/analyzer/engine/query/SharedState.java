package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides from declarations whether a field or variable holds mutable state, such as a flag, a
 * counter or a collection. Such state may record what the program has done or coordinate threads,
 * so proofs must allow for it.
 */
final class SharedState {
  private final Set<String> variables = new HashSet<>();
  private final Set<MethodSymbol> followed = new HashSet<>();

  private SharedState() {}

  /** Returns the variables with such state that {@code code} is, or that its own method uses. */
  static Set<String> usedBy(Expression code, TypeSymbol in) {
    SharedState found = new SharedState();
    found.visit(new TypedExpression(code, in));
    return found.variables;
  }

  private void visit(TypedExpression code) {
    code.ownCallees().stream()
        .filter(followed::add)
        .forEach(method -> method.partsOf(Expression.class).forEach(this::visit));
    code.expression()
        .variableName()
        .filter(name -> code.local().map(SharedState::isShared).orElseGet(() -> isIn(code)))
        .ifPresent(variables::add);
  }

  private static boolean isShared(LocalSymbol local) {
    JavaType type = local.type();
    return local.declaration().type().isInferred()
        || type.name().startsWith("java.util.concurrent.")
        || type.symbol().filter(SharedState::declaresState).isPresent();
  }

  /** Returns whether a field can change, or a class of that name has members that can. */
  static boolean isIn(TypedExpression name) {
    return name.field()
        .map(field -> isVariable(field) || hasState(FixedSuppliers.typeBehind(field)))
        .orElseGet(() ->
            name.likelyType()
                .flatMap(JavaType::symbol)
                .filter(SharedState::declaresState)
                .isPresent());
  }

  /** Returns whether a field holds an object of a library, which may be a counter or a set. */
  static boolean mayBeIn(TypedExpression name) {
    return name.field()
        .map(FixedSuppliers::typeBehind)
        .filter(type -> type.symbol().isEmpty() && type.name().contains("."))
        .filter(type -> !type.name().startsWith("java.time."))
        .filter(type -> ScalarType.of(type.simpleName()) == ScalarType.UNSTATED)
        .isPresent();
  }

  /** An object from {@code java.util} in a field is a container or a flag. */
  private static boolean hasState(JavaType type) {
    return type.symbol()
        .map(SharedState::declaresState)
        .orElseGet(() -> type.arrayDepth() > 0 || type.name().startsWith("java.util."));
  }

  private static boolean declaresState(TypeSymbol type) {
    return type.declaration().kind() != TypeDeclaration.Kind.ENUM
        && (!type.isConcreteClass()
            || fieldsOf(type)
                .anyMatch(field ->
                    isVariable(field)
                        || field.type().symbol().isPresent()
                        || hasState(field.type())));
  }

  private static Stream<FieldSymbol> fieldsOf(TypeSymbol type) {
    return type.lineage().stream().flatMap(TypeSymbol::declaredFields);
  }

  /** A container sets an injected field once. */
  private static boolean isVariable(FieldSymbol field) {
    return !FieldWrites.isFinal(field)
        && Stream.of("Autowired", "Inject", "Value", "ConfigProperty")
            .noneMatch(field.declaration()::hasAnnotation);
  }
}
