package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Applies mutating methods such as {@code add}, {@code remove} and {@code sort} to an abstract
 * list, set or deque. Only appending keeps the order of the elements known.
 */
final class SequenceChanges {
  private static final Set<String> APPENDING = Set.of("add", "addLast", "offer");
  private static final Set<String> VIEWS = Set.of("subList", "listIterator");

  private SequenceChanges() {}

  static boolean isOne(Invocation call) {
    return LibraryMethod.CHANGES.has(call.method())
        || call.method().equals("sort")
        || VIEWS.contains(call.method());
  }

  /**
   * Makes the call, and returns its result.
   *
   * @param overElements runs a function for each element
   */
  static AbstractValue apply(
      AbstractValue receiver,
      Sequence sequence,
      UnaryOperator<AbstractValue> overElements,
      Invocation call) {
    State state = call.state();
    String method = call.method();
    AbstractValue last = call.lastArgument().orElseGet(AbstractValue::opaque);
    if (APPENDING.contains(method) && call.arguments().size() == 1) {
      Escapes.storedIn(receiver, last, state);
      change(receiver, known -> known.with(last), state);
      return AbstractValue.opaque();
    } else if (VIEWS.contains(method) && sequence.isImmutable()) {
      return state.reference(sequence.ofSome());
    }
    change(receiver, Sequence::ofSome, state);
    if (VIEWS.contains(method)) {
      return receiver;
    } else if (method.equals("addAll")) {
      insert(receiver, List.of(Sequences.element(last, state)), state);
    } else if (LibraryMethod.ADDS.has(method) || method.equals("set")) {
      insert(receiver, List.of(last), state);
    } else if (method.equals("replaceAll")) {
      insert(receiver, List.of(overElements.apply(last)), state);
    } else if (method.equals("removeIf") || method.equals("sort")) {
      state.discard(overElements.apply(last));
    } else if (method.startsWith("poll")) {
      return Sequences.elementOrNull(receiver, state);
    } else if ((LibraryMethod.TAKES.has(method) || method.equals("remove"))
        && !Sources.holdsClient(receiver, state)) {
      return Constants.forgotten(Sequences.element(receiver, state), state);
    }
    return call.derivedResult();
  }

  /** Puts {@code elements}, and perhaps others like them, anywhere into a collection. */
  static void insert(AbstractValue collection, List<AbstractValue> elements, State state) {
    for (AbstractValue element : elements) {
      change(collection, known -> known.with(element).opened(), state);
      Escapes.storedIn(collection, element, state);
    }
  }

  private static void change(
      AbstractValue collection, UnaryOperator<Sequence> change, State state) {
    for (int id : collection.references()) {
      state.object(id, Sequence.class).ifPresent(known -> state.update(id, change.apply(known)));
    }
  }
}
