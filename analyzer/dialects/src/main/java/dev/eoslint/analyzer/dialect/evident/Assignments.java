package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.query.TypedExpression;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the expressions that the sources give to a variable or a parameter. */
final class Assignments {
  private Assignments() {}

  /** Returns the value of a local variable that is assigned once. */
  static Optional<TypedExpression> ofLocal(Variable local, TypeSymbol in) {
    return only(allOfLocal(local, in));
  }

  /** Returns the value of a field that is assigned once, and that nothing else can fill. */
  static Optional<TypedExpression> ofField(TypeSymbol.FieldSymbol field) {
    return only(allOfField(field));
  }

  /** Returns all that is assigned to a local variable. */
  static List<TypedExpression> allOfLocal(Variable local, TypeSymbol in) {
    return present(Stream.concat(local.initialiser().stream(), changesOf(local, in)), in);
  }

  static Stream<Expression> changesOf(Variable local, TypeSymbol in) {
    return Syntax.declaredAround(local.site(), in).stream()
        .flatMap(method -> TreeWalk.find(Expression.class, method.declaration()))
        .filter(code -> code.assigned().filter(target -> target.isName(local.name())).isPresent())
        .map(Assignments::valueOf);
  }

  /**
   * Returns all that is assigned to a field; nothing if a framework or another class can fill it.
   */
  static List<TypedExpression> allOfField(TypeSymbol.FieldSymbol field) {
    Variable declared = field.declaration();
    TypeSymbol owner = field.owner();
    if (!declared.isFinal()
        && (!declared.annotations().isEmpty() || !declared.modifiers().contains("private"))) {
      return List.of();
    }
    return present(
        Stream.concat(
            declared.initialiser().stream(),
            TreeWalk.findMentioning(declared.name(), Expression.class, owner.declaration())
                .filter(
                    code ->
                        code.assigned()
                            .filter(
                                target -> target.lastName().equals(Optional.of(declared.name())))
                            .filter(target -> new TypedExpression(target, owner).local().isEmpty())
                            .isPresent())
                .map(Assignments::valueOf)),
        owner);
  }

  /**
   * Returns whether another class assigns a static field, so that each program can give it a value
   * of its own.
   */
  static boolean isSetFromOutside(TypeSymbol.FieldSymbol field) {
    Variable declared = field.declaration();
    return declared.isStatic()
        && !declared.isFinal()
        && field
            .owner()
            .possibleUsersOf(declared.name())
            .filter(user -> !user.owner().equals(field.owner()))
            .anyMatch(
                user ->
                    TreeWalk.find(Expression.Assignment.class, user.declaration())
                        .anyMatch(
                            change ->
                                new TypedExpression(change.target(), user.owner())
                                    .field()
                                    .equals(Optional.of(field))));
  }

  /** Returns what the callers of a method or constructor pass for one parameter. */
  static List<TypedExpression> ofParameter(MethodSymbol method, int index) {
    Method declared = method.declaration();
    String name = declared.isConstructor() ? method.owner().declaration().name() : declared.name();
    return Stream.concat(
            Stream.of(method.owner()),
            method.owner().possibleUsersOf(name).map(MethodSymbol::owner))
        .distinct()
        .flatMap(
            user ->
                TreeWalk.findMentioning(name, Expression.class, user.declaration())
                    .map(code -> new TypedExpression(code, user)))
        .filter(use -> Syntax.argumentsOf(use.expression()).size() == declared.parameters().size())
        .filter(
            use ->
                use.expression() instanceof Expression.Call call
                    ? call.name().equals(name) && use.callee().equals(Optional.of(method))
                    : declared.isConstructor()
                        && use.type().flatMap(JavaType::symbol).equals(Optional.of(method.owner())))
        .map(use -> use.part(Syntax.argumentsOf(use.expression()).get(index)))
        .toList();
  }

  /** A change such as {@code id += host} stands for itself, and so for an unknown value. */
  private static Expression valueOf(Expression change) {
    return change instanceof Expression.Assignment plain && plain.operator().equals("=")
        ? plain.value()
        : change;
  }

  private static Optional<TypedExpression> only(List<TypedExpression> values) {
    return values.size() == 1 ? Optional.of(values.get(0)) : Optional.empty();
  }

  private static List<TypedExpression> present(Stream<Expression> values, TypeSymbol in) {
    return values
        .filter(value -> !value.isNull())
        .map(value -> new TypedExpression(value, in))
        .toList();
  }
}
