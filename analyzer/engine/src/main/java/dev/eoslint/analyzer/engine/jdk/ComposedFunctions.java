package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Models function composition, such as {@code f.andThen(g)} and {@code test.negate()}. It creates a
 * heap object that remembers the parts, and runs them when the composed function is called.
 */
public final class ComposedFunctions {
  private static final JavaType TYPE = JavaType.library("composed function");
  private static final String METHOD = "method";

  private ComposedFunctions() {}

  public static boolean isOne(AbstractValue value, State state) {
    return state
        .object(value, LibraryObject.class)
        .filter(object -> object.type().equals(TYPE))
        .isPresent();
  }

  /** Returns the result of a method of {@code function} that does not call it. */
  public static Optional<AbstractValue> compose(
      AbstractValue function,
      String method,
      List<AbstractValue> arguments,
      Site site,
      State state) {
    return switch (method) {
      case "andThen", "compose", "negate", "and", "or", "reversed", "thenComparing" ->
          Optional.of(
              state.reference(
                  new LibraryObject(
                          TYPE,
                          Optional.of(site),
                          Map.of(METHOD, AbstractValue.known(method, site)))
                      .withArguments(
                          Stream.concat(Stream.of(function), arguments.stream()).toList())));
      case "hashCode", "equals", "toString", "getClass" -> Optional.of(AbstractValue.opaque());
      default -> Optional.empty();
    };
  }

  /** Calls a composed function. */
  public static AbstractValue apply(
      AbstractValue function,
      List<AbstractValue> arguments,
      Engine engine,
      State state,
      Frame frame) {
    List<AbstractValue> parts =
        new ArrayList<>(state.object(function, LibraryObject.class).orElseThrow().arguments());
    String method = state.attribute(function, METHOD).flatMap(AbstractValue::text).orElse("");
    if (method.equals("compose")) {
      Collections.reverse(parts);
    }
    AbstractValue first = engine.run(parts.get(0), arguments, state, frame, Timing.IN_PLACE);
    if (parts.size() == 1) {
      return first.saying(true);
    } else if (method.equals("andThen") || method.equals("compose")) {
      // A Function hands on its result and a Consumer its arguments, and a lambda does not say
      // which it is.
      arguments.forEach(argument -> Escapes.escape(argument, state));
      Escapes.escape(first, state);
      return engine.run(
          parts.get(1),
          List.of(
              AbstractValue.join(
                  Stream.concat(Stream.of(first), arguments.stream().limit(1)).toList())),
          state,
          frame,
          Timing.IN_PLACE);
    }
    return AbstractValue.derivedFrom(first.sources())
        .withSources(engine.run(parts.get(1), arguments, state, frame, Timing.MAYBE).sources());
  }
}
