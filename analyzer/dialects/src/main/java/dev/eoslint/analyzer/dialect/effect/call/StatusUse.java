package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.dialect.effect.sql.StatusClauses;
import dev.eoslint.analyzer.dialect.effect.sql.UpdatedValues;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.FinderName;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A place in the code that selects the rows of a store by the value of a column, or changes them.
 *
 * @param column as {@link WriteDetails#columnName} spells it; empty for a deletion
 * @param values the constants that it asks for or stores, in lower case
 */
record StatusUse(TypedExpression code, boolean selects, String column, Set<String> values) {
  private static final String NULL = "null";

  /** Returns the constants that an operand can be, as the values of a use spell them. */
  static Stream<String> valuesOf(Operand operand) {
    return switch (operand) {
      case Operand.Constant constant -> Stream.of(spelled(constant.text()));
      case Operand.Absent _ -> Stream.of(NULL);
      case Operand.OneOf choice -> choice.alternatives().stream().flatMap(StatusUse::valuesOf);
      default -> Stream.empty();
    };
  }

  /** Many databases store a boolean as a number. */
  private static String spelled(String constant) {
    return switch (constant) {
      case "0" -> "false";
      case "1" -> "true";
      default -> constant.toLowerCase(Locale.ROOT);
    };
  }

  /** Returns what one expression does with a store, as far as its syntax shows. */
  static Stream<StatusUse> of(TypedExpression code, Store store, MapperFiles mappers) {
    return switch (code.expression()) {
      case Expression.Call call ->
          Stream.of(
                  statementsOf(code, mappers).flatMap(sql -> ofStatement(sql, code, store)),
                  ofRepository(call.name(), code, store),
                  code.receiver().stream()
                      .filter(any -> call.name().startsWith("equals"))
                      .flatMap(
                          left -> code.arguments().flatMap(right -> ofTest(left, right, store))),
                  ofDocuments(call, code, store),
                  BeanProperties.ofSetter(call.name()).stream()
                      .filter(any -> mayBeRow(code.receiver(), code, store))
                      .map(field -> change(code, field, constantsIn(code.arguments()))))
              .flatMap(uses -> uses);
      case Expression.MethodReference reference -> ofRepository(reference.name(), code, store);
      case Expression.Binary test when Set.of("==", "!=").contains(test.operator()) ->
          ofTest(code.part(test.left()), code.part(test.right()), store);
      case Expression.Assignment assignment -> {
        TypedExpression target = code.part(assignment.target());
        yield target.field().stream()
            .filter(field -> isEntity(JavaType.of(field.owner()), store))
            .filter(
                any -> code.method().filter(it -> !it.declaration().isConstructor()).isPresent())
            .filter(field -> !isSetterOf(field.declaration().name(), code))
            .map(field ->
                change(
                    code,
                    field.declaration().name(),
                    constantsIn(Stream.of(code.part(assignment.value())))));
      }
      default -> Stream.empty();
    };
  }

  /**
   * Reads the comparison of a field with a constant, in either order. A test for null selects
   * nothing.
   */
  private static Stream<StatusUse> ofTest(
      TypedExpression left, TypedExpression right, Store store) {
    return Stream.of(List.of(left, right), List.of(right, left))
        .filter(sides -> !sides.getLast().expression().isNull())
        .flatMap(sides ->
            columnIn(sides.getFirst(), store).stream()
                .map(column ->
                    selection(sides.getFirst(), column, constantsIn(Stream.of(sides.getLast())))));
  }

  private static Optional<String> columnIn(TypedExpression read, Store store) {
    return read.expression() instanceof Expression.Call getter
        ? BeanProperties.ofGetter(getter.name())
            .filter(any -> mayBeRow(read.receiver(), read, store))
        : read.field()
            .filter(field -> isEntity(JavaType.of(field.owner()), store))
            .map(field -> field.declaration().name());
  }

  /** The calls of a setter show which values it stores. */
  private static boolean isSetterOf(String field, TypedExpression assignment) {
    return assignment
        .method()
        .filter(it -> it.declaration().name().equals(BeanProperties.setterOf(field)))
        .isPresent();
  }

  /**
   * Returns the texts among the arguments of a call, and in the annotations or mapper of its
   * method.
   */
  private static Stream<String> statementsOf(TypedExpression call, MapperFiles mappers) {
    Stream<String> declared =
        call.callees().found().stream()
            .filter(method -> method.owner().isInterface())
            .flatMap(method ->
                Stream.concat(
                    method.declaration().annotations().stream()
                        .map(it -> String.join(" ", ConstantTexts.in(it, method.owner(), "value"))),
                    mappers
                        .statement(method.owner().qualifiedName(), method.declaration().name())
                        .stream()
                        .flatMap(mapped -> mapped.texts().stream())));
    Stream<String> given =
        call.arguments()
            .limit(1)
            .map(text -> text.local().flatMap(LocalSymbol::initializer).orElse(text))
            .flatMap(text -> ConstantTexts.of(text.expression(), text.in()).stream());
    return Stream.concat(declared, given);
  }

  private static Stream<StatusUse> ofStatement(String sql, TypedExpression call, Store store) {
    StatusClauses clauses = new StatusClauses(sql);
    if (!store.is(new Store(store.domain(), clauses.tables()))) {
      return Stream.empty();
    }
    Set<String> given = constantsIn(call.arguments());
    Stream<StatusUse> tests =
        clauses.tests().entrySet().stream()
            .map(test ->
                selection(
                    call,
                    test.getKey(),
                    test.getValue().contains(StatusClauses.PARAMETER)
                        ? given
                        : test.getValue().stream()
                            .map(StatusUse::spelled)
                            .collect(Collectors.toSet())));
    Stream<StatusUse> changes =
        clauses.deletes()
            ? Stream.of(change(call, "", Set.of()))
            : UpdatedValues.of(sql, name -> Optional.empty()).entrySet().stream()
                .map(set ->
                    change(
                        call,
                        set.getKey(),
                        set.getValue().map(it -> Set.of(spelled(it))).orElse(Set.of())));
    return Stream.concat(tests, changes);
  }

  private static Stream<StatusUse> ofRepository(String method, TypedExpression code, Store store) {
    boolean deletes = Guess.DELETING_METHOD.matches(method);
    List<String> criteria = FinderName.criteriaOf(method);
    if ((!deletes && criteria.isEmpty())
        || code.receiver().stream()
            .flatMap(receiver -> receiver.types().found().stream())
            .flatMap(type -> type.symbol().stream())
            .flatMap(TypeSymbol::allSuperTypes)
            .flatMap(parent -> parent.arguments().stream())
            .noneMatch(argument -> isEntity(argument, store))) {
      return Stream.empty();
    }
    return deletes
        ? Stream.of(change(code, "", Set.of()))
        : criteria.stream().map(criterion -> ofCriterion(criterion, code));
  }

  /** Reads a part of a finder's name, such as {@code StatusIn} or {@code SentAtIsNull}. */
  private static StatusUse ofCriterion(String criterion, TypedExpression finder) {
    List<String> words = new ArrayList<>(Words.of(criterion));
    words.replaceAll(word -> word.toLowerCase(Locale.ROOT));
    Set<String> values =
        Set.of("true", "false", NULL).contains(words.getLast())
            ? Set.of(words.removeLast())
            : constantsIn(finder.arguments());
    if (words.size() > 1 && Set.of("is", "in", "equals").contains(words.getLast())) {
      words.removeLast();
    }
    return selection(finder, String.join("_", words), values);
  }

  /** Reads the filters and updates of MongoDB, whose collection is only known by their file. */
  private static Stream<StatusUse> ofDocuments(
      Expression.Call call, TypedExpression code, Store store) {
    if (!store.domain().equals(Optional.of(FailureDomain.NOSQL_DATABASE))) {
      return Stream.empty();
    }
    Set<String> values = constantsIn(code.arguments());
    return switch (call.name()) {
      case "is", "in" ->
          fieldNamedBy(code.receiver().orElse(code)).or(() -> fieldNamedBy(code)).stream()
              .map(field -> selection(code, field, values));
      case "eq" -> fieldNamedBy(code).stream().map(field -> selection(code, field, values));
      case "set", "update" -> fieldNamedBy(code).stream().map(field -> change(code, field, values));
      default -> Stream.empty();
    };
  }

  private static Optional<String> fieldNamedBy(TypedExpression call) {
    return call.arguments()
        .findFirst()
        .flatMap(name -> ConstantTexts.of(name.expression(), name.in()));
  }

  private static boolean mayBeRow(
      Optional<TypedExpression> receiver, TypedExpression call, Store store) {
    List<JavaType> types =
        receiver.map(it -> it.types().found()).orElse(List.of(JavaType.of(call.in())));
    return types.isEmpty()
        || types.stream().anyMatch(type -> type.isVariable() || isEntity(type, store));
  }

  private static boolean isEntity(JavaType type, Store store) {
    return store.is(new Store(store.domain(), List.of(type.simpleName())));
  }

  /** Returns the literals in some code, and the values and names of what may be constants. */
  private static Set<String> constantsIn(Stream<TypedExpression> code) {
    return code.flatMap(each -> Syntax.partsOf(each.expression()).stream().map(each::part))
        .flatMap(part ->
            ConstantTexts.of(part.expression(), part.in())
                .or(() -> part.expression().lastName().filter(any -> part.local().isEmpty()))
                .stream())
        .map(StatusUse::spelled)
        .collect(Collectors.toSet());
  }

  private static StatusUse selection(TypedExpression code, String column, Set<String> values) {
    return new StatusUse(code, true, WriteDetails.columnName(column), values);
  }

  private static StatusUse change(TypedExpression code, String column, Set<String> values) {
    return new StatusUse(code, false, WriteDetails.columnName(column), values);
  }
}
