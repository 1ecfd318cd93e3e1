package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import java.util.Optional;

/**
 * Links an object of a project class that extends a library client, as in {@code class Sender
 * extends KafkaProducer}, to the library object that its {@code super(...)} call created. Library
 * models only know their own objects, so they get this part in place of the whole.
 */
public final class LibraryParts {
  /** No field of a class can have this name. */
  private static final String FIELD = "super";

  private LibraryParts() {}

  /** Says that {@code super(...)} has made {@code part} for {@code whole}. */
  public static void attach(AbstractValue part, AbstractValue whole, State state) {
    for (int id : whole.references()) {
      state
          .object(id, Instance.class)
          .ifPresent(object -> state.update(id, object.with(FIELD, part)));
    }
  }

  /** Returns the library's part of {@code value}, or {@code value} if it has none. */
  public static AbstractValue orWhole(AbstractValue value, State state) {
    return state.objects(value, Instance.class).stream().noneMatch(object -> of(object).isPresent())
        ? value
        : AbstractValue.join(
            value.alternatives().stream()
                .map(each ->
                    state.object(each, Instance.class).flatMap(LibraryParts::of).orElse(each))
                .toList());
  }

  private static Optional<AbstractValue> of(Instance object) {
    return Optional.ofNullable(object.fields().get(FIELD));
  }
}
