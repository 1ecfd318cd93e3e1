package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.Placeholders;
import dev.eoslint.analyzer.checker.program.Selection;
import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.DocumentTexts;
import dev.eoslint.analyzer.dialect.effect.call.DocumentUpdates;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.FieldUses;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.Write;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.sql.StatementShape;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Queries that Spring Data repositories declare by name or by annotation. */
record SpringDataQueries(EffectReporter reporter) {

  /** Returns the result of a method with {@code @Query} or of a patch, if it is one. */
  Optional<AbstractValue> call(RepositoryType repository, Invocation invocation) {
    return repository
        .declared(invocation)
        .flatMap(method -> call(repository, method, invocation))
        .or(() -> patch(repository, invocation));
  }

  /** In Cosmos DB, {@code save(id, partition, type, operations)} saves no entity, and can add. */
  private Optional<AbstractValue> patch(RepositoryType repository, Invocation invocation) {
    if (!invocation.method().equals("save")
        || invocation.arguments().size() < 4
        || repository.kind() != EffectKind.DOCUMENT) {
      return Optional.empty();
    }
    boolean increments =
        Syntax.methodAround(invocation.site(), invocation.frame()).stream()
            .flatMap(method -> method.find(Expression.Call.class))
            .anyMatch(each -> each.name().equals("increment") && each.arguments().size() == 2);
    String call = repository.name() + ".save";
    reporter.happens(
        EffectKind.NOSQL,
        call,
        WriteDescription.unknown(increments ? Basis.UNKNOWN_CONTENT : Basis.SEEMS_REPEATABLE),
        invocation);
    reporter.writes(Write.of(storeOf(repository), Write.Kind.ROW), call, invocation);
    return Optional.of(invocation.derivedResult());
  }

  private Optional<AbstractValue> call(
      RepositoryType repository, MethodSymbol method, Invocation invocation) {
    String call = repository.name() + "." + invocation.method();
    EffectKind kind = repository.kind() == EffectKind.DOCUMENT ? EffectKind.NOSQL : EffectKind.SQL;
    Optional<WriteDescription> change = changeBy(method, invocation);
    if (change.isPresent()) {
      reporter.happens(kind, call, change.get(), invocation);
      reporter.writes(Write.of(storeOf(repository), Write.Kind.ROW), call, invocation);
      return Optional.of(CallObjects.typed(method, invocation));
    }
    Optional<Annotation> query =
        annotation(method, "Query").or(() -> annotation(method, "NativeQuery"));
    if (query.isEmpty()) {
      return Optional.empty();
    } else if (annotation(method, "Modifying").isEmpty()
        && !writes(query.get(), method, invocation)) {
      return Optional.of(ask(repository, invocation));
    }
    SqlWrite sql = TypedStatements.of(draftOf(query.get(), method, invocation), invocation);
    reporter.happens(kind, call, sql.describe(invocation), invocation);
    AbstractValue result = CallObjects.typed(method, invocation);
    return Optional.of(sql.access(repository.kind().domain(), call, result, reporter, invocation));
  }

  private static Draft draftOf(Annotation query, MethodSymbol method, Invocation invocation) {
    Draft draft = Draft.empty();
    draft.sql(value(query, "value", method, invocation));
    StatementExecutions.bind(method, invocation, draft);
    return draft;
  }

  private static Store storeOf(RepositoryType repository) {
    return EntityMappings.storeOf(repository.entity(), repository.domain());
  }

  /**
   * Describes a method that writes because of an annotation, though its name may begin with "find".
   */
  private static Optional<WriteDescription> changeBy(MethodSymbol method, Invocation invocation) {
    Optional<Annotation> update =
        annotation(method, "Update")
            .filter(
                it -> Stream.of("value", "update", "pipeline").anyMatch(it.members()::containsKey));
    if (update.isPresent()) {
      return Optional.of(ofDocuments(update.get(), method, invocation));
    }
    boolean deletes =
        annotation(method, "DeleteQuery").isPresent()
            || annotation(method, "Query")
                .flatMap(query -> text(query, "delete", method, invocation))
                .filter("true"::equals)
                .isPresent();
    return deletes
        ? Optional.of(WriteDescription.set())
        : annotation(method, "Procedure")
            .map(procedure ->
                WriteDescription.unknown(
                    OperationName.of(invocation.method()).namesAct()
                        ? Basis.UNKNOWN_CODE
                        : Basis.UNKNOWN_EFFECT));
  }

  private static WriteDescription ofDocuments(
      Annotation update, MethodSymbol method, Invocation invocation) {
    Draft change = Draft.empty();
    text(update, "value", method, invocation)
        .or(() -> text(update, "update", method, invocation))
        .ifPresentOrElse(
            json -> DocumentTexts.note(json, invocation.arguments(), change), change::markUnseen);
    Draft filter = Draft.empty();
    Optional<String> query =
        annotation(method, "Query").flatMap(each -> text(each, "value", method, invocation));
    if (query.isPresent()) {
      DocumentTexts.note(query.get(), invocation.arguments(), filter);
    } else {
      for (Selection.Criterion test : DerivedCriteria.of(invocation)) {
        new FieldUses(filter).select(Optional.of(test.column()));
        new FieldUses(filter).note(FieldUses.Use.COMPARED, AbstractValue.opaque());
      }
    }
    return DocumentUpdates.describe(
        change, filter, /* upserts= */ false, Store.unknown(), invocation);
  }

  private static Optional<String> text(
      Annotation annotation, String member, MethodSymbol method, Invocation invocation) {
    return value(annotation, member, method, invocation).text();
  }

  /**
   * Micronaut Data needs no annotation for a statement that writes, nor does one with RETURNING.
   */
  private static boolean writes(Annotation query, MethodSymbol method, Invocation invocation) {
    return text(query, "value", method, invocation)
        .map(StatementShape::new)
        .filter(shape -> shape.writes() || shape.drawsFromSequence())
        .isPresent();
  }

  /** Returns the result of a method that reads. */
  AbstractValue ask(RepositoryType repository, Invocation invocation) {
    AbstractValue result = invocation.derivedResult();
    Optional<MethodSymbol> method = repository.declared(invocation);
    AbstractValue typed =
        method.isPresent()
            ? CallObjects.typed(method.get(), invocation)
            : ofLibraryMethod(result, repository, invocation);
    Optional<SqlWrite> sql =
        method
            .flatMap(symbol -> annotation(symbol, "Query"))
            .map(
                query -> SqlWrite.of(draftOf(query, method.get(), invocation), invocation.state()));
    String condition = sql.map(query -> query.shape().condition()).orElse("");
    Selection rows =
        sql.map(query -> query.selection(invocation))
            .orElseGet(
                () -> new Selection(DerivedCriteria.of(invocation), false, Placeholders.NONE));
    String call = repository.name() + "." + invocation.method();
    Check query =
        Check.lookup(invocation.method() + " " + condition, call, storeOf(repository), invocation)
            .selecting(rows);
    method.ifPresent(finder -> SelectedRows.note(query, finder, invocation));
    Optional<String> column =
        sql.flatMap(text -> text.shape().onlyColumn()).map(Words::afterLastDot);
    if (column.isPresent() && holdsPlainValues(typed)) {
      return Checks.resultOf(query.ofColumn(column.get(), query.kind()), typed, invocation);
    }
    return Checks.resultOf(query, typed, invocation);
  }

  /** Returns whether a result is a collection of ids or other values, and not of entities. */
  private static boolean holdsPlainValues(AbstractValue result) {
    return result
        .typeIfOpaque()
        .filter(type -> LibraryTypes.isCollection(type.name()))
        .flatMap(JavaType::elementType)
        .filter(SpringDataQueries::isPlain)
        .isPresent();
  }

  private static boolean isPlain(JavaType type) {
    return LibraryName.NUMBER_TYPE.matches(type.simpleName())
        || Set.of("String", "UUID").contains(type.simpleName());
  }

  private static Optional<Annotation> annotation(MethodSymbol method, String simpleName) {
    return method.declaration().annotations().stream()
        .filter(annotation -> annotation.simpleName().equals(simpleName))
        .findFirst();
  }

  private static AbstractValue value(
      Annotation annotation, String member, MethodSymbol method, Invocation invocation) {
    return annotation
        .member(member)
        .map(text -> invocation.evaluate(text, method.owner()))
        .orElseGet(AbstractValue::opaque);
  }

  /** Panache returns no {@code Optional}, but the entity or a chain of it. */
  private static JavaType byId(RepositoryType repository, JavaType entity) {
    String base = repository.base().name();
    if (!base.contains(".panache.")) {
      return generic("java.util.Optional", entity);
    }
    return base.contains(".reactive.") ? generic("io.smallrye.mutiny.Uni", entity) : entity;
  }

  private static AbstractValue ofLibraryMethod(
      AbstractValue result, RepositoryType repository, Invocation invocation) {
    Optional<JavaType> entity = repository.entity();
    if (entity.isEmpty()) {
      return result;
    }
    Optional<JavaType> type =
        switch (invocation.method()) {
          case "findById" -> Optional.of(byId(repository, entity.get()));
          case "findOne" ->
              isGivenId(invocation) ? entity : Optional.of(byId(repository, entity.get()));
          case "findAll", "findAllById", "selectList", "listByIds" ->
              Optional.of(generic("java.util.List", entity.get()));
          case "getById", "getOne", "getReferenceById", "selectById", "selectOne" -> entity;
          default -> Optional.empty();
        };
    return type.<AbstractValue>map(
            known -> new AbstractValue.Opaque(Optional.of(known), result.sources()))
        .orElse(result);
  }

  /**
   * Spring Data 1 has {@code findOne(id)}, which returns no {@code Optional}. Later overloads take
   * a specification or an example.
   */
  private static boolean isGivenId(Invocation call) {
    AbstractValue argument = call.argumentOrOpaque(0);
    return argument instanceof AbstractValue.Scalar
        || argument.typeIfOpaque().filter(SpringDataQueries::isPlain).isPresent();
  }

  private static JavaType generic(String name, JavaType argument) {
    return JavaType.library(name).withArguments(List.of(argument));
  }
}
