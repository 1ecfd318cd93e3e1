package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.DroppedResults;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Mappers of MyBatis and objects of Jdbi whose statements stand in annotations, and mappers of
 * MyBatis whose statements stand in XML.
 */
public record MapperStatements(
    Catalogue catalogue, StatementExecutions executions, MapperFiles files)
    implements ThirdPartySemantics {

  private static final String MAPPER = "org.apache.ibatis.annotations.Mapper";

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    Optional<TypeSymbol> mapper = invocation.type().flatMap(JavaType::symbol);
    if (mapper.isEmpty() || invocation.receiver().isEmpty()) {
      return Optional.empty();
    }
    List<MethodSymbol> methods =
        mapper.get().methods(invocation.method(), invocation.arguments().size());
    if (methods.size() != 1) {
      return Optional.empty();
    }
    MethodSymbol method = methods.get(0);
    String call = mapper.get().displayName() + "." + invocation.method();
    return annotated(method, invocation)
        .or(() -> mapped(mapper.get(), method))
        .map(draft -> {
          StatementExecutions.bind(method, invocation, draft);
          return executions.execute(draft, call, CallObjects.typed(method, invocation), invocation);
        })
        .or(() -> outOfView(mapper.get(), method, call, invocation));
  }

  /** Returns the statement of a mapper's method, which may replace one that the mapper inherits. */
  Optional<Draft> statementOf(TypeSymbol mapper, Invocation invocation) {
    return mapper.methods(invocation.method(), invocation.arguments().size()).stream()
        .findFirst()
        .flatMap(method -> annotated(method, invocation).or(() -> mapped(mapper, method)))
        .or(() ->
            files
                .statement(mapper.qualifiedName(), invocation.method())
                .map(StatementExecutions::draftOf));
  }

  /** Of a statement that is not in view only the name of its method tells that it asks. */
  private Optional<AbstractValue> outOfView(
      TypeSymbol mapper, MethodSymbol method, String call, Invocation invocation) {
    if (mapper.annotationTypes(mapper.declaration().annotations()).noneMatch(MAPPER::equals)
        || !OperationName.of(invocation.method()).asks()
        || DroppedResults.includes(invocation)) {
      return Optional.empty();
    }
    Store store = Store.of(FailureDomain.RELATIONAL_DATABASE, "");
    AbstractValue result = CallObjects.typed(method, invocation);
    return Optional.of(Checks.resultOf(Check.Kind.UNTRACKED, call, store, result, invocation));
  }

  private Optional<Draft> annotated(MethodSymbol method, Invocation invocation) {
    return method.declaration().annotations().stream()
        .flatMap(annotation -> statement(annotation, method, invocation).stream())
        .findFirst()
        .map(text -> StatementExecutions.draftOf(text, generatesKey(method)));
  }

  /**
   * A statement belongs to the interface that is called, or to the one that declares the method.
   */
  private Optional<Draft> mapped(TypeSymbol mapper, MethodSymbol method) {
    if (!mapper.isInterface()) {
      return Optional.empty();
    }
    String name = method.declaration().name();
    return files
        .statement(mapper.qualifiedName(), name)
        .or(() -> files.statement(method.owner().qualifiedName(), name))
        .map(StatementExecutions::draftOf);
  }

  private boolean isMarked(String mark, Annotation annotation, MethodSymbol method) {
    return method
        .owner()
        .resolveName(annotation.name())
        .filter(type -> catalogue.isMarked(mark, type.name()))
        .isPresent();
  }

  private Optional<AbstractValue> statement(
      Annotation annotation, MethodSymbol method, Invocation invocation) {
    if (isMarked("sql-provider", annotation, method)) {
      return ProvidedStatement.of(annotation, method, invocation);
    }
    return isMarked("sql", annotation, method)
        ? Optional.of(
            annotation
                .member("value")
                .map(text -> text(text, method, invocation))
                .orElseGet(AbstractValue::opaque))
        : Optional.empty();
  }

  /** Several texts are the lines of one statement; a script is more than a statement. */
  private static AbstractValue text(
      Expression written, MethodSymbol method, Invocation invocation) {
    List<Expression> lines =
        written instanceof Expression.ArrayCreation array ? array.elements() : List.of(written);
    List<AbstractValue> parts = new ArrayList<>();
    for (Expression line : lines) {
      if (!parts.isEmpty()) {
        parts.add(AbstractValue.of(Value.known(" ")));
      }
      parts.add(invocation.evaluate(line, method.owner()));
    }
    return StatementExecutions.withoutScript(Scalars.concatenation(parts));
  }

  private static boolean generatesKey(MethodSymbol method) {
    return method.declaration().annotations().stream()
        .anyMatch(annotation ->
            annotation.simpleName().equals("SelectKey")
                || (annotation.simpleName().equals("Options")
                    && AnnotationMembers.isTrue(annotation, "useGeneratedKeys")));
  }
}
