package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The statements of MyBatis-Plus: those of a mapper's own, and those that wrappers build. */
public record MyBatisPlus(
    Catalogue catalogue, MapperStatements statements, StatementExecutions executions)
    implements ThirdPartySemantics {
  private static final String LIBRARY = "com.baomidou.mybatisplus.";
  private static final String WRAPPER = LIBRARY + "core.conditions.update.UpdateWrapper";
  private static final Set<String> WRAPPERS =
      Set.of(WRAPPER, LIBRARY + "core.conditions.update.LambdaUpdateWrapper");
  private static final Set<String> FACTORIES =
      Set.of(LIBRARY + "core.toolkit.Wrappers", LIBRARY + "extension.toolkit.Db");
  private static final Map<String, String> COMPARISONS =
      ApiTables.pairs("mybatis-plus-comparisons");
  private static final String SET = "assignments";
  private static final String WHERE = "conditions";
  private static final String HOLE = String.valueOf(SqlClassifier.HOLE);

  /** Stands for a condition that is not understood: an operand followed by unknown text. */
  private static final String UNKNOWN = "? " + HOLE;

  @Override
  public boolean knowsType(String qualifiedName) {
    return WRAPPERS.contains(qualifiedName) || FACTORIES.contains(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (WRAPPERS.contains(call.typeName())) {
      return call.method().equals("<init>") ? Optional.of(wrapper(HOLE, call)) : onWrapper(call);
    } else if (FACTORIES.contains(call.typeName())) {
      Optional<JavaType> entity =
          call.argument(0).flatMap(AbstractValue::text).map(call.frame().type()::named);
      return startsUpdate(call) && (call.arguments().isEmpty() || entity.isPresent())
          ? Optional.of(wrapper(tableOf(entity), call))
          : Optional.empty();
    }
    return call.type()
        .filter(type -> call.receiver().isPresent())
        .flatMap(type -> RepositoryType.of(type, catalogue))
        .filter(RepositoryType::isOfMyBatis)
        .flatMap(repository -> onRepository(repository, call));
  }

  private Optional<AbstractValue> onRepository(RepositoryType repository, Invocation call) {
    Optional<Draft> own =
        repository.symbol().flatMap(mapper -> statements.statementOf(mapper, call));
    if (own.isPresent()) {
      AbstractValue result =
          repository
              .declared(call)
              .map(method -> CallObjects.typed(method, call))
              .orElseGet(call::derivedResult);
      // A query is a lookup of the entity, like those that the mapper inherits.
      return own.filter(draft ->
              SqlWrite.of(draft, call.state()).statement().operation() != WriteOperation.READ)
          .map(draft -> executions.execute(draft, EffectReporter.callOf(call), result, call));
    } else if (repository.declared(call).isPresent()) {
      return Optional.empty();
    } else if (call.method().equals("getBaseMapper")) {
      return repository.base().arguments().stream()
          .filter(argument -> RepositoryType.of(argument, catalogue).isPresent())
          .findFirst()
          .map(AbstractValue::ofType);
    } else if (!startsUpdate(call)) {
      return Optional.empty();
    }
    String table = tableOf(repository.entity());
    if (call.arguments().isEmpty()) {
      return Optional.of(wrapper(table, call));
    }
    boolean onlyWrapper =
        call.arguments().size() == 1 || call.argumentOrOpaque(0) instanceof AbstractValue.Null;
    return call.lastArgument()
        .flatMap(new CallObjects(call)::draftOf)
        .filter(wrapper -> onlyWrapper)
        .map(wrapper -> execute(table, wrapper, call));
  }

  private static boolean startsUpdate(Invocation call) {
    return call.method().equals("update") || call.method().equals("lambdaUpdate");
  }

  private static String tableOf(Optional<JavaType> entity) {
    List<String> names = EntityMappings.storeOf(entity, Optional.empty()).names();
    return names.isEmpty() ? HOLE : names.get(names.size() - 1);
  }

  private static AbstractValue wrapper(String table, Invocation call) {
    Draft draft = Draft.empty();
    draft.name(CallObjects.constant(table));
    draft.attributes().put(SET, CallObjects.constant(""));
    draft.attributes().put(WHERE, CallObjects.constant("1 = 1"));
    return call.newObject(WRAPPER, draft.attributes());
  }

  private Optional<AbstractValue> onWrapper(Invocation call) {
    Optional<Draft> known = call.receiverAs(LibraryObject.class).map(Draft::of);
    if (known.isEmpty()) {
      return Optional.empty();
    }
    Draft draft = known.get();
    String method = call.method();
    if (method.equals("update") && call.arguments().isEmpty()) {
      return Optional.of(execute(draft.name().orElse(HOLE), draft, call));
    } else if (method.equals("update") || method.equals("remove")) {
      return Optional.empty();
    } else if (method.startsWith("set")) {
      String before = part(draft, SET);
      String all = before + (before.isEmpty() ? "" : ", ") + assignment(call);
      draft.attributes().put(SET, CallObjects.constant(all));
      call.lastArgument().ifPresent(value -> draft.attributes().put("value of " + all, value));
    } else if (!method.equals("lambda")) {
      draft
          .attributes()
          .put(WHERE, CallObjects.constant(part(draft, WHERE) + " AND " + condition(call)));
    }
    new CallObjects(call).storeInReceiver(draft);
    return call.receiver();
  }

  /** Each method has a form whose first argument says whether it applies. */
  private static String assignment(Invocation call) {
    if (call.method().equals("setSql")) {
      return call.arguments().stream()
          .map(argument -> SqlWrite.text(argument.asValue()))
          .filter(text -> text.contains("="))
          .findFirst()
          .map(text -> text.replaceAll("\\{\\d+}", "?"))
          .orElse(UNKNOWN);
    }
    String column = column(call, call.arguments().size() - 2);
    boolean calculated = Computed.operandsOf(call.arguments(), call.state()).findAny().isPresent();
    return switch (call.method()) {
      case "set" -> column + " = " + (calculated ? UNKNOWN : value(call));
      case "setIncrBy" -> column + " = " + column + " + ?";
      case "setDecrBy" -> column + " = " + column + " - ?";
      default -> UNKNOWN;
    };
  }

  private static String condition(Invocation call) {
    String comparison = COMPARISONS.get(call.method());
    return comparison == null || call.arguments().size() != (comparison.contains("%s") ? 2 : 1)
        ? UNKNOWN
        : column(call, 0) + " " + comparison.replace("%s", value(call));
  }

  private static String value(Invocation call) {
    return call.lastArgument()
        .flatMap(AbstractValue::text)
        .filter(LibraryName.SQL_LITERAL::matches)
        .orElse("?");
  }

  /** A column is given by its name or by a reference to the getter of its field. */
  private static String column(Invocation call, int index) {
    return call.argumentAs(index, Closure.class)
        .map(Closure::code)
        .filter(Expression.MethodReference.class::isInstance)
        .map(getter -> ((Expression.MethodReference) getter).name())
        .map(BeanProperties::readBy)
        .map(Words::inSnakeCaseAtEachCapital)
        .or(() -> call.argument(index).flatMap(AbstractValue::text))
        .orElse(UNKNOWN);
  }

  private static String part(Draft wrapper, String name) {
    return Optional.ofNullable(wrapper.attributes().get(name))
        .flatMap(AbstractValue::text)
        .orElse(UNKNOWN);
  }

  private AbstractValue execute(String table, Draft wrapper, Invocation call) {
    wrapper.sql(
        CallObjects.constant(
            "UPDATE %s SET %s WHERE %s"
                .formatted(table, part(wrapper, SET), part(wrapper, WHERE))));
    return executions.execute(wrapper, EffectReporter.callOf(call), call.derivedResult(), call);
  }
}
