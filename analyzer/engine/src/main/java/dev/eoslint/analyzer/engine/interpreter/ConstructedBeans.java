package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.HeapChange;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.StaticHolders;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Caches the construction of beans, the objects that a dependency injection container makes, so
 * that it is interpreted once and replayed for each entry point.
 *
 * <p>Library models keep what they know of a client per execution of an entry point, so a bean that
 * holds a client is constructed once in each. The threads that it starts are then not run a second
 * time.
 */
final class ConstructedBeans {

  private final Interpreter interpreter;
  private final Map<TypeSymbol, Built> built = new HashMap<>();
  private final Map<TypeSymbol, Built> withClients = new HashMap<>();
  private boolean restarting;

  private record Built(HeapChange change, AbstractValue bean) {}

  ConstructedBeans(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  /** Puts the object of {@code type} into {@code state}, by {@code construction} if need be. */
  AbstractValue get(TypeSymbol type, State state, Supplier<AbstractValue> construction) {
    Built known = built.get(type);
    if (known != null) {
      return known.change().applyTo(state, known.bean(), Map.of());
    }
    Built onOtherPath = withClients.get(type);
    if (onOtherPath != null && onOtherPath.change().transplant(onOtherPath.bean(), state)) {
      return onOtherPath.bean();
    }
    State before = state.fork();
    Relevance.Mark start = interpreter.relevance().mark();
    boolean outer = restarting;
    restarting = onOtherPath != null;
    AbstractValue bean;
    try {
      bean = interpreter.budget().outsideOfCall(construction);
    } finally {
      restarting = outer;
    }
    if (state.isReachable()) {

      State after = state.fork();
      HeapChange change = StaticFields.change(before, after);
      if (interpreter.relevance().since(start) != Relevance.Reach.CLIENT
          && change.footprint(bean).stream().allMatch(id -> isPortable(id, before, after))) {
        built.put(type, new Built(change, bean));
      } else {
        withClients.put(type, new Built(change, bean));
      }
    }
    return bean;
  }

  /** Returns whether what code in {@code frame} starts on another thread has run before. */
  boolean hasStarted(Frame frame) {
    return restarting && frame.isStartup();
  }

  private boolean isPortable(int id, State before, State after) {
    return (before.object(id).isEmpty() || StaticHolders.isOne(id, after))
        && after.statuses(id).isEmpty()
        && after
            .object(id, HeapObject.LibraryObject.class)
            .filter(object -> isFollowed(object.type()))
            .isEmpty();
  }

  private boolean isFollowed(JavaType type) {
    return interpreter.relevance().isClient(type)
        || interpreter.semantics().followsBeansOf(type.name());
  }
}
