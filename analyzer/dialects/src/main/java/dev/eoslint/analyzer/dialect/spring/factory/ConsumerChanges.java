package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds by their syntax the calls that change a consumer factory or Boot's {@code KafkaProperties}.
 */
record ConsumerChanges(JavaProject project) {
  private static final String ISOLATION = "isolation.level";
  private static final List<String> FACTORY_METHODS = List.of("updateConfigs", "removeConfig");

  /**
   * One entry that a call writes.
   *
   * @param key absent if it may be any
   * @param value absent if it is not known
   * @param ofProperties whether it goes to {@code KafkaProperties}, and not to a factory
   */
  record Change(Site call, Optional<String> key, Optional<String> value, boolean ofProperties) {}

  Stream<Change> find() {
    return Stream.concat(
        FACTORY_METHODS.stream()
            .flatMap(method -> callsBeside(method, method))
            .filter(call -> call.in().fileText().contains("ConsumerFactory"))
            .filter(call -> call.receiver().filter(ConsumerChanges::mayBeGivenFactory).isPresent())
            .flatMap(call -> entriesOf(call, /* ofProperties= */ false)),
        callsBeside(
                "KafkaProperties",
                "setIsolationLevel",
                "setEnableAutoCommit",
                "put",
                "putIfAbsent",
                "putAll",
                "remove")
            .filter(call -> call.receiver().filter(ConsumerChanges::isOfProperties).isPresent())
            .flatMap(call -> entriesOf(call, /* ofProperties= */ true)));
  }

  private Stream<TypedExpression> callsBeside(String word, String... methods) {
    return project
        .ownTypesMentioning(word)
        .filter(type -> Stream.of(methods).anyMatch(type.fileText()::contains))
        .flatMap(type ->
            type.find(Expression.Call.class)
                .filter(call -> List.of(methods).contains(call.name()))
                .map(call -> new TypedExpression(call, type)));
  }

  /** Returns false for a factory that the method creates, whose changes are followed in order. */
  private static boolean mayBeGivenFactory(TypedExpression receiver) {
    return !(initialValueOf(receiver).expression() instanceof Expression.Creation)
        && receiver.likelyType().stream()
            .filter(type -> type.symbol().isPresent() || type.simpleName().endsWith("Factory"))
            .allMatch(type -> type.simpleName().endsWith("ConsumerFactory"));
  }

  /** Returns whether it is Boot's properties, their consumer group, or the free map of either. */
  private static boolean isOfProperties(TypedExpression receiver) {
    TypedExpression value = initialValueOf(receiver);
    if (value.expression().isCallOf("getProperties")
        || value.expression().isCallOf("getConsumer")) {
      return value.receiver().filter(ConsumerChanges::isOfProperties).isPresent();
    }
    return !(value.expression() instanceof Expression.Creation)
        && receiver
            .likelyType()
            .filter(type -> SpringTypes.isBootProperties(type.name()))
            .filter(type -> List.of("KafkaProperties", "Consumer").contains(type.simpleName()))
            .isPresent();
  }

  private static TypedExpression initialValueOf(TypedExpression value) {
    return value
        .local()
        .filter(local -> local.assignments().isNone())
        .flatMap(local -> local.declaration().initialiser())
        .map(value::part)
        .orElse(value);
  }

  private static Stream<Change> entriesOf(TypedExpression call, boolean ofProperties) {
    Site site = call.expression().site();
    List<TypedExpression> given = call.arguments().toList();
    if (given.isEmpty()) {
      return Stream.empty();
    }
    TypedExpression first = given.getFirst();
    return switch (call.expression().methodName().orElse("")) {
      case "setIsolationLevel" ->
          Stream.of(new Change(site, Optional.of(ISOLATION), textOf(first), ofProperties));
      case "setEnableAutoCommit" ->
          Stream.of(
              new Change(site, Optional.of("enable.auto.commit"), textOf(first), ofProperties));
      // The container turns auto-commit off if the key is missing.
      case "remove", "removeConfig" ->
          keyOf(first).stream().allMatch(ISOLATION::equals)
              ? Stream.of(new Change(site, Optional.of(ISOLATION), Optional.empty(), ofProperties))
              : Stream.empty();
      case "put", "putIfAbsent" -> pairs(site, given, ofProperties);
      default ->
          isWrittenOut(first.expression())
              ? pairs(site, first.arguments().toList(), ofProperties)
              : Stream.of(new Change(site, Optional.empty(), Optional.empty(), ofProperties));
    };
  }

  private static boolean isWrittenOut(Expression map) {
    return (map.isCallOf("of") || map.isCallOf("singletonMap")) && map.arguments().size() % 2 == 0;
  }

  private static Stream<Change> pairs(
      Site call, List<TypedExpression> parts, boolean ofProperties) {
    return IntStream.range(0, parts.size() / 2)
        .mapToObj(pair ->
            new Change(
                call, keyOf(parts.get(2 * pair)), textOf(parts.get(2 * pair + 1)), ofProperties));
  }

  /** Returns {@code isolation.level} also for {@code ISOLATION_LEVEL_CONFIG}. */
  private static Optional<String> keyOf(TypedExpression key) {
    return textOf(key)
        .map(text -> text.replace("_CONFIG", "").replace('_', '.').toLowerCase(Locale.ROOT));
  }

  /** Returns the text of a constant, or the name of one that is not in the sources. */
  private static Optional<String> textOf(TypedExpression value) {
    return ConstantTexts.of(value.expression(), value.in())
        .or(() ->
            value
                .expression()
                .lastName()
                .filter(name -> value.variable().isEmpty())
                .filter(name -> name.equals(name.toUpperCase(Locale.ROOT))));
  }
}
