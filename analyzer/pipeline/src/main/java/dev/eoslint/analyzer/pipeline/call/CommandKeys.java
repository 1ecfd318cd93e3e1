package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.ArgumentOrigins;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the idempotency key that a call without source code passes, as an argument or inside a
 * request object. Keys are recognized by name, as in {@code request.setIdempotencyKey(order.id())}.
 */
final class CommandKeys {

  /** The keys that constructors, setters and builders without source have got. */
  private final Map<Site, List<IdempotencyKey>> stored = new HashMap<>();

  /** The random values that calls such as {@code IdempotencyKey.of(uuid)} have wrapped. */
  private final Map<Site, AbstractValue> random = new HashMap<>();

  /** Notes a call that may put a key into the object that it makes or is made on. */
  void note(Invocation call) {
    call.arguments().stream()
        .filter(each -> ValueOrigins.of(each, call.state()).changesOnRetry())
        .forEach(each -> random.put(call.site(), each));
    List<IdempotencyKey> keys = passedBy(call);
    if (!keys.isEmpty()) {
      stored.put(call.site(), keys);
    }
  }

  List<IdempotencyKey> of(Invocation command) {
    ArgumentOrigins origins = new ArgumentOrigins(command.frame());
    return Stream.concat(
            passedBy(command).stream(),
            origins.at(command.site()).stream()
                .flatMap(call -> Stream.concat(call.arguments(), call.receiver().stream()))
                .flatMap(operand -> origins.inputsOf(operand).stream())
                .flatMap(
                    input -> stored.getOrDefault(input.expression().site(), List.of()).stream()))
        .distinct()
        .toList();
  }

  private List<IdempotencyKey> passedBy(Invocation call) {
    List<IdempotencyKey> keys = new ArrayList<>();
    ArgumentOrigins origins = new ArgumentOrigins(call.frame());
    List<TypedExpression> written =
        origins.at(call.site()).stream().flatMap(TypedExpression::arguments).toList();
    for (int index = 0; index < call.arguments().size(); index++) {
      AbstractValue value = call.arguments().get(index);
      List<TypedExpression> code =
          index < written.size() ? origins.of(written.get(index)) : List.of();
      namesOf(index, code, call)
          .filter(CommandKeys::isKey)
          .findFirst()
          .ifPresent(name ->
              keys.add(
                  IdempotencyKey.of(
                          "the key '%s'".formatted(name), wrappedRandom(code).orElse(value), call)
                      .agreedIf(false)));
      Draft request = new CallObjects(call).draftOf(value).orElseGet(Draft::empty);
      if (request.body().isEmpty() && value.text().isEmpty()) {
        request.body(value);
      }
      keys.addAll(request.keys(call));
    }
    if (written.stream()
            .flatMap(argument -> origins.partsOf(argument).stream())
            .flatMap(CommandKeys::namesIn)
            .toList()
            .containsAll(List.of("partition", "offset"))
        && keys.isEmpty()) {
      keys.add(
          new IdempotencyKey(
              "the partition and offset of the record",
              ValueOrigins.of(Origin.RECORD),
              call.site(),
              IdempotencyEvidence.Kind.OTHER,
              /* agreed= */ false));
    }
    return keys;
  }

  private Optional<AbstractValue> wrappedRandom(List<TypedExpression> key) {
    return key.stream()
        .flatMap(code -> Stream.ofNullable(random.get(code.expression().site())))
        .findFirst();
  }

  private static boolean isKey(String name) {
    return IdempotencyNames.isKeyField(name.replaceFirst("^(get|set|with|unique)", ""))
        || Guess.EVENT_ID.matches(name);
  }

  /**
   * A value is named by its parameter, its variable or getter, its setter, or the header before it.
   */
  private static Stream<String> namesOf(int index, List<TypedExpression> code, Invocation call) {
    Optional<String> parameter =
        call.type().flatMap(JavaType::symbol).stream()
            .flatMap(type -> type.methods(call.method(), call.arguments().size()).stream())
            .flatMap(method -> method.declaration().parameters().stream().skip(index).limit(1))
            .map(Variable::name)
            .findFirst();
    Optional<String> label =
        index == call.arguments().size() - 1
                && (index == 0 || IdempotencyNames.handlesKey(call.method()))
            ? Optional.of(call.method())
            : call.argument(index - 1).flatMap(AbstractValue::text);
    return Stream.concat(
        Stream.concat(parameter.stream(), label.stream()),
        code.stream().flatMap(CommandKeys::namesIn));
  }

  private static Stream<String> namesIn(TypedExpression code) {
    Expression value = code.expression();
    if (value instanceof Expression.Call getter) {
      if (!Guess.VALUE_WRAPPER.matches(getter.name())) {
        return Stream.of(getter.name());
      }
      return Stream.concat(getter.scope().stream(), getter.arguments().stream().limit(1))
          .flatMap(part ->
              Stream.concat(ConstantTexts.of(part, code.in()).stream(), namesIn(code.part(part))));
    } else if (value instanceof Expression.Creation made) {
      return made.type().simpleName().equals("String")
          ? code.arguments().flatMap(CommandKeys::namesIn)
          : Stream.of(made.type().simpleName());
    } else if (value instanceof Expression.Binary text) {
      return Stream.of(text.left(), text.right()).map(code::part).flatMap(CommandKeys::namesIn);
    }
    return value instanceof Expression.Select field
        ? Stream.of(field.name())
        : value.variableName().stream();
  }
}
