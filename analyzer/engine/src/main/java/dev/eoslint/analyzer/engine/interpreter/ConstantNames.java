package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Resolves an expression such as {@code Status.OPEN}, or a statically imported {@code OPEN}, to the
 * enum constant of the project that it names, without evaluating it.
 */
final class ConstantNames {

  private ConstantNames() {}

  /**
   * A constant of an enum of the project.
   *
   * @param type the enum
   */
  record Constant(TypeSymbol type, String name) {}

  /**
   * Returns the constant that {@code expression} names.
   *
   * @param in the type whose code it is
   * @param isVariable whether a name is that of a local variable
   */
  static Optional<Constant> named(
      Expression expression, TypeSymbol in, Predicate<String> isVariable) {
    if (expression instanceof Expression.Select select) {
      return select
          .scope()
          .dottedName()
          .filter(scope -> !isVariable.test(Names.firstPart(scope)))
          .filter(scope -> in.fieldInScope(Names.firstPart(scope)).isEmpty())
          .flatMap(in::resolveName)
          .flatMap(JavaType::symbol)
          .flatMap(type -> of(type, select.name()));
    } else if (expression instanceof Expression.Name name
        && !isVariable.test(name.identifier())
        && in.fieldInScope(name.identifier()).isEmpty()) {
      return around(name.identifier(), in).or(() -> imported(name.identifier(), in));
    }
    return Optional.empty();
  }

  private static Optional<Constant> of(TypeSymbol type, String name) {
    return type.hasEnumConstant(name) ? Optional.of(new Constant(type, name)) : Optional.empty();
  }

  private static Optional<Constant> around(String name, TypeSymbol in) {
    Optional<TypeSymbol> scope = Optional.of(in);
    while (scope.isPresent()) {
      Optional<Constant> constant = of(scope.get(), name);
      if (constant.isPresent()) {
        return constant;
      }
      scope = scope.get().outer();
    }
    return Optional.empty();
  }

  private static Optional<Constant> imported(String name, TypeSymbol in) {
    return in.file().imports().stream()
        .filter(each -> each.mayImportMember(name))
        .map(JavaFile.Import::memberOwner)
        .flatMap(owner -> in.project().type(owner, in.file()).stream())
        .flatMap(type -> of(type, name).stream())
        .findFirst();
  }
}
