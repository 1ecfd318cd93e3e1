package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/**
 * The statement of a mapper method that a method of another class returns.
 *
 * <p>Source: <a href="https://mybatis.org/mybatis-3/java-api.html">Java API</a> of MyBatis, {@code
 * InsertProvider} and its relatives: without a name, the method is {@code provideSql}.
 */
final class ProvidedStatement {

  private static final List<String> TYPES = List.of("type", "value");

  private ProvidedStatement() {}

  /** Returns the text of the statement, if it is known. */
  static Optional<AbstractValue> of(
      Annotation annotation, MethodSymbol mapper, Invocation invocation) {
    return provider(annotation, mapper)
        .flatMap(type -> method(nameOf(annotation, mapper), type))
        .map(method -> text(method, invocation))
        .filter(text -> text.text().isPresent());
  }

  private static Optional<TypeSymbol> provider(Annotation annotation, MethodSymbol mapper) {
    return TYPES.stream()
        .flatMap(member -> annotation.member(member).stream())
        .filter(Expression.ClassLiteral.class::isInstance)
        .map(literal -> ((Expression.ClassLiteral) literal).type())
        .flatMap(name -> mapper.owner().resolve(name).symbol().stream())
        .findFirst();
  }

  private static String nameOf(Annotation annotation, MethodSymbol mapper) {
    return annotation
        .member("method")
        .flatMap(name -> ConstantTexts.of(name, mapper.owner()))
        .orElse("provideSql");
  }

  /** What it gets as arguments is out of view, so that only one method may have the name. */
  private static Optional<MethodSymbol> method(String name, TypeSymbol type) {
    return type.lineage().stream()
        .map(owner -> owner.declaredMethods(each -> each.name().equals(name)).toList())
        .filter(named -> !named.isEmpty())
        .findFirst()
        .filter(named -> named.size() == 1)
        .map(named -> named.get(0));
  }

  private static AbstractValue text(MethodSymbol method, Invocation invocation) {
    List<AbstractValue> arguments =
        method.declaration().parameters().stream()
            .map(parameter -> AbstractValue.opaque())
            .toList();
    return StatementExecutions.withoutScript(
        invocation
            .engine()
            .invoke(
                method,
                AbstractValue.opaque(),
                arguments,
                invocation.state(),
                invocation.frame(),
                invocation.site()));
  }
}
