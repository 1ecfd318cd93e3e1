package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A field of a request body by which the receiver can recognise a repetition.
 *
 * @param name its name
 * @param value what it holds
 */
public record BodyKey(String name, AbstractValue value) {

  /** Returns the key in {@code body}: an object, a map or a text. */
  public static Optional<BodyKey> in(AbstractValue body, Predicate<String> isKey, State state) {
    Optional<BodyKey> labelled =
        Label.BODY_KEY
            .among(body.sources(), state)
            .filter(label -> isKey.test(label.name()))
            .map(label -> new BodyKey(label.name(), label.value()))
            .findFirst();
    AbstractValue unseen = AbstractValue.derivedFrom(Sources.of(body, state));
    if (labelled.isPresent()) {
      return labelled;
    } else if (body instanceof AbstractValue.Scalar scalar) {
      return inText(scalar.value(), unseen);
    } else if (body instanceof AbstractValue.Opaque opaque) {
      return opaque
          .type()
          .flatMap(JavaType::symbol)
          .flatMap(type -> fieldName(type, isKey))
          .map(name -> new BodyKey(name, unseen));
    }
    return state.objects(body, HeapObject.class).stream()
        .flatMap(object -> inObject(object, isKey).stream())
        .findFirst();
  }

  private static Optional<BodyKey> inObject(HeapObject object, Predicate<String> isKey) {
    if (object instanceof Instance instance) {
      return fieldName(instance.type(), isKey)
          .map(
              name ->
                  new BodyKey(name, instance.fields().getOrDefault(name, AbstractValue.opaque())));
    } else if (object instanceof ConfigMap map) {
      return map.entries().entrySet().stream()
          .filter(entry -> isKey.test(entry.getKey()))
          .map(entry -> new BodyKey(entry.getKey(), entry.getValue().value()))
          .findFirst();
    }
    return Optional.empty();
  }

  private static Optional<String> fieldName(TypeSymbol type, Predicate<String> isKey) {
    return type.lineage().stream()
        .flatMap(owner -> owner.declaration().fields().stream())
        .map(Variable::name)
        .filter(isKey)
        .findFirst();
  }

  private static Optional<BodyKey> inText(Value text, AbstractValue unseen) {
    if (text instanceof Value.Composite composite) {
      List<Value> parts = composite.parts();
      for (int index = 1; index < parts.size(); index++) {
        if (parts.get(index - 1).text().filter(IdempotencyNames::endsWithKeyField).isPresent()
            && parts.get(index) instanceof Value.Random random) {
          return Optional.of(new BodyKey("idempotency key", AbstractValue.of(random)));
        }
      }
      return parts.stream().flatMap(part -> inText(part, unseen).stream()).findFirst();
    }
    return text.text()
        .filter(IdempotencyNames::holdsKeyField)
        .map(known -> new BodyKey("idempotency key", unseen));
  }
}
