package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Models memoizing suppliers, such as Guava's {@code Suppliers.memoize}: the function is
 * interpreted at the first {@code get()}, and later calls return the same object.
 */
final class Memoizers implements LibrarySemantics {
  private static final String SUPPLIER = "java.util.function.Supplier";
  private static final String FUNCTION = "memoized function";
  private static final String REPEATED = "made repeatedly";

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (LibraryMethod.MEMOIZES.has(call.typeName(), call.method())) {
      return call.argument(0).filter(call.state()::isCode).map(function -> create(function, call));
    }
    return functionAskedBy(call)
        .map(function -> valueOf(function, call))
        .or(() -> knownValue(call));
  }

  private static AbstractValue create(AbstractValue function, Invocation call) {
    String repeated = String.valueOf(!call.frame().loops().isEmpty());
    return call.newObject(
        SUPPLIER, Map.of(FUNCTION, function, REPEATED, AbstractValue.known(repeated, call.site())));
  }

  /** Only the function can throw, and that is run. */
  @Override
  public Optional<List<Failure>> failures(Invocation call) {
    return LibraryMethod.MEMOIZES.has(call.typeName(), call.method())
            || functionAskedBy(call).isPresent()
            || knownValue(call).isPresent()
        ? Optional.of(List.of())
        : Optional.empty();
  }

  private static Optional<AbstractValue> knownValue(Invocation call) {
    return call.calls(SUPPLIER, "get")
        ? call.receiverAttribute(FixedSuppliers.VALUE)
        : Optional.empty();
  }

  private static Optional<AbstractValue> functionAskedBy(Invocation call) {
    return call.arguments().isEmpty() && List.of("get", "obtain").contains(call.method())
        ? call.receiverAttribute(FUNCTION)
        : Optional.empty();
  }

  /**
   * Whichever call comes first creates the object, so that counts as start-up. A loop that makes
   * the supplier gets a new object in each round.
   */
  private static AbstractValue valueOf(AbstractValue function, Invocation get) {
    State state = get.state();
    String name = FixedSuppliers.VALUE + " of " + get.receivers();
    Optional<Integer> known =
        state
            .singleton(name)
            .or(() ->
                get.receiverAttribute(FixedSuppliers.VALUE).flatMap(AbstractValue::onlyObject));
    if (known.isPresent()) {
      return new AbstractValue.Reference(known.get());
    }
    Frame once =
        get.receiverAttribute(REPEATED).filter(it -> it.isKnown(true)).isPresent()
            ? get.frame()
            : get.frame().outOfLoops().inScope(new Frame.Startup());
    AbstractValue value = get.engine().run(function, List.of(), state, once, Timing.IN_PLACE);
    value.onlyObject().ifPresent(id -> state.rememberSingleton(name, id));
    get.receivers().forEach(supplier -> state.setAttribute(supplier, FixedSuppliers.VALUE, value));
    return value;
  }
}
