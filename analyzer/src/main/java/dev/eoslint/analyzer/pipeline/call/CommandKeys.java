package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKeys;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.Randomness;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the idempotency key that a call without source passes, itself or in a request object. */
final class CommandKeys {

  /** The keys that constructors, setters and builders without source have got. */
  private final Map<Site, List<IdempotencyEvidence>> stored = new HashMap<>();

  /** The random values that calls such as {@code IdempotencyKey.of(uuid)} have wrapped. */
  private final Map<Site, AbstractValue> random = new HashMap<>();

  /** Notes a call that may put a key into the object that it makes or is made on. */
  void note(Invocation call) {
    call.arguments().stream()
        .filter(each -> Randomness.of(each).isPresent())
        .forEach(each -> random.put(call.site(), each));
    List<IdempotencyEvidence> keys = passedBy(call);
    if (!keys.isEmpty()) {
      stored.put(call.site(), keys);
    }
  }

  List<IdempotencyEvidence> of(Invocation command) {
    return Stream.concat(
            passedBy(command).stream(),
            written(command).stream()
                .flatMap(code -> inputsOf(code, command))
                .flatMap(input -> stored.getOrDefault(input.site(), List.of()).stream()))
        .distinct()
        .toList();
  }

  private List<IdempotencyEvidence> passedBy(Invocation call) {
    List<IdempotencyEvidence> keys = new ArrayList<>();
    List<Expression> written = written(call).map(Syntax::argumentsOf).orElse(List.of());
    for (int index = 0; index < call.arguments().size(); index++) {
      AbstractValue value = call.arguments().get(index);
      Optional<Expression> code = written.stream().skip(index).findFirst();
      namesOf(index, code, call)
          .filter(CommandKeys::isKey)
          .findFirst()
          .ifPresent(
              name ->
                  keys.add(
                      IdempotencyKeys.evidence(
                          "the key '%s'".formatted(name),
                          code.flatMap(it -> wrappedRandom(it, call)).orElse(value),
                          call.site())));
      Draft request = new CallObjects(call).draftOf(value).orElseGet(Draft::empty);
      if (request.body().isEmpty() && value.text().isEmpty()) {
        request.body(value);
      }
      keys.addAll(request.evidence(call));
    }
    if (written.stream()
            .flatMap(argument -> namesWithin(argument, call))
            .toList()
            .containsAll(List.of("partition", "offset"))
        && keys.isEmpty()) {
      keys.add(
          new IdempotencyEvidence(call.site(), "the partition and offset of the record", true));
    }
    return keys;
  }

  private Optional<AbstractValue> wrappedRandom(Expression key, Invocation call) {
    return Optional.ofNullable(random.get(initialiserOf(key, call).orElse(key).site()));
  }

  private static boolean isKey(String name) {
    return IdempotencyNames.isKeyField(name.replaceFirst("^(get|set|with|unique)", ""))
        || Guess.EVENT_ID.matches(name);
  }

  /**
   * A value is named by its parameter, its variable or getter, its setter, or the header before it.
   */
  private static Stream<String> namesOf(int index, Optional<Expression> code, Invocation call) {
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
        code.stream()
            .flatMap(it -> Stream.concat(Stream.of(it), initialiserOf(it, call).stream()))
            .flatMap(CommandKeys::namesIn));
  }

  private static Stream<String> namesIn(Expression value) {
    if (value instanceof Expression.Call getter) {
      if (!Guess.VALUE_WRAPPER.matches(getter.name())) {
        return Stream.of(getter.name());
      }
      return Stream.concat(getter.scope().stream(), getter.arguments().stream().limit(1))
          .flatMap(
              part ->
                  part instanceof Expression.Literal header
                      ? Stream.of(header.text())
                      : namesIn(part));
    } else if (value instanceof Expression.Creation made) {
      return made.type().simpleName().equals("String")
          ? made.arguments().stream().flatMap(CommandKeys::namesIn)
          : Stream.of(made.type().simpleName());
    } else if (value instanceof Expression.Binary text) {
      return Stream.concat(namesIn(text.left()), namesIn(text.right()));
    }
    return value instanceof Expression.Select field
        ? Stream.of(field.name())
        : value.variableName().stream();
  }

  /** Returns the names of all parts of a value, also if a helper of the class joins them. */
  private static Stream<String> namesWithin(Expression argument, Invocation call) {
    Expression value = initialiserOf(argument, call).orElse(argument);
    Stream<Expression> ofHelper =
        value instanceof Expression.Call helper && helper.scope().isEmpty()
            ? call.frame().type().methods(helper.name(), helper.arguments().size()).stream()
                .flatMap(method -> TreeWalk.find(Statement.Return.class, method.declaration()))
                .flatMap(exit -> Syntax.expressionsIn(exit).stream())
            : Stream.empty();
    return Stream.concat(Syntax.partsOf(value).stream(), ofHelper).flatMap(CommandKeys::namesIn);
  }

  /** Returns the parts of a call, and the code that has made or filled its local variables. */
  private static Stream<Expression> inputsOf(Expression code, Invocation call) {
    List<Expression.Call> earlier =
        Syntax.methodAround(call.site(), call.frame()).stream()
            .flatMap(method -> TreeWalk.find(Expression.Call.class, method.declaration()))
            .filter(other -> other.site().compareTo(call.site()) < 0)
            .toList();
    Set<Expression> found = new LinkedHashSet<>();
    Deque<Expression> open = new ArrayDeque<>(List.of(code));
    while (!open.isEmpty()) {
      for (Expression part : Syntax.partsOf(open.pop())) {
        if (found.add(part)
            && part instanceof Expression.Name local
            && call.state().variable(local.identifier()).isPresent()) {
          initialiserOf(local, call).ifPresent(open::add);
          earlier.stream()
              .filter(
                  setter ->
                      setter.scope().filter(it -> Syntax.names(it, local.identifier())).isPresent())
              .forEach(found::add);
        }
      }
    }
    return found.stream();
  }

  private static Optional<Expression> initialiserOf(Expression value, Invocation call) {
    return value
        .variableName()
        .flatMap(name -> Syntax.initialiserOf(name, call.site(), call.frame()));
  }

  private static Optional<Expression> written(Invocation call) {
    return Syntax.expressionsAround(call.site(), call.frame()).stream()
        .filter(code -> code.site().equals(call.site()))
        .findFirst();
  }
}
