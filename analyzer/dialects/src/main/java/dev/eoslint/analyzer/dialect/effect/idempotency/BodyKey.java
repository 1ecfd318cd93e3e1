package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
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

  /**
   * The heap does not hold a library's object, so what a helper sets in it is a fact of the path.
   */
  private record Filled(AbstractValue.Opaque body, Optional<Site> origin, BodyKey key)
      implements PathFact {}

  /** Notes that a method has set this key in an object of its caller. */
  public void setIn(AbstractValue body, State state) {
    if (body instanceof AbstractValue.Opaque opaque) {
      state.addFact(new Filled(opaque, opaque.lostAt(), this));
    }
  }

  /** Returns {@code body} with this key in place of an earlier value of the field. */
  public AbstractValue on(AbstractValue body, Site site, State state) {
    boolean replaces =
        Label.BODY_KEY
            .among(body.sources(), state)
            .allMatch(earlier -> earlier.name().equals(name) || earlier.name().isEmpty());
    return (replaces ? Label.BODY_KEY.off(body, state) : body)
        .withSources(Label.BODY_KEY.at(site, name, value, state));
  }

  /** Returns {@code body} as one of an unknown class, in which no key has been set. */
  public static AbstractValue unsetOn(AbstractValue body, Site site, State state) {
    return new BodyKey("", new AbstractValue.Null()).on(body, site, state);
  }

  public static boolean isUnsetIn(AbstractValue body, State state) {
    return Label.BODY_KEY.among(body.sources(), state).anyMatch(label -> label.name().isEmpty());
  }

  private static Optional<BodyKey> filledIn(
      AbstractValue body, Predicate<String> isKey, State state) {
    return body instanceof AbstractValue.Opaque opaque
        ? state.allStatuses(Filled.class).stream()
            .filter(each -> each.body.equals(opaque) && each.origin.equals(opaque.lostAt()))
            .map(Filled::key)
            .filter(key -> isKey.test(key.name))
            .reduce((earlier, later) -> later)
        : Optional.empty();
  }

  /** Returns the key in {@code body}: an object, a map or a text. */
  public static Optional<BodyKey> in(AbstractValue body, Predicate<String> isKey, State state) {
    Optional<BodyKey> labelled =
        filledIn(body, isKey, state)
            .or(() ->
                Label.BODY_KEY
                    .among(body.sources(), state)
                    .filter(label -> isKey.test(label.name()))
                    .map(label -> new BodyKey(label.name(), label.value()))
                    .findFirst());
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
          .map(name ->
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
