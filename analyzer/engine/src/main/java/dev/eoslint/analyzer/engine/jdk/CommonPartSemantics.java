package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.RangeIndexes;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Models the JDK calls whose results are unknown but the same in every instance of an application:
 * atomic counters, range indexes, and the names of threads and classes. They are marked as a {@link
 * CommonPart}, because {@code "tx-" + counter.incrementAndGet()} does not make a transactional id
 * unique.
 */
final class CommonPartSemantics implements LibrarySemantics {
  private static final String THREAD = "java.lang.Thread";
  private static final String STRING = "java.lang.String";
  private static final String MATH = "java.lang.Math";
  private static final String CLASS = "java.lang.Class";
  private static final String INDEXES = "java.util.stream.IntStream";

  /** Attribute of an atomic number or a range: a common part, until something else is put there. */
  private static final String COUNT = "count";

  /** Attribute of a range with known ends: its numbers. */
  private static final String NUMBERS = "numbers";

  private static final Set<String> ATOMIC_NUMBERS =
      Set.of("java.util.concurrent.atomic.AtomicInteger", "java.util.concurrent.atomic.AtomicLong");
  private static final Set<String> STEPS = ApiTables.names("counter-steps");
  private static final Set<String> OF_THREAD = Set.of("getName", "getId", "threadId", "toString");
  private static final Set<String> OF_CLASS =
      Set.of("getName", "getSimpleName", "getCanonicalName", "getTypeName", "getPackageName");
  private static final Set<String> OF_ENUM = Set.of("name", "ordinal", "toString");

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    String method = call.method();
    if (ATOMIC_NUMBERS.contains(call.typeName())) {
      return onAtomicNumber(call);
    } else if (call.isOn(INDEXES)) {
      return onIndexes(call);
    } else if (call.calls(MATH, "floorMod")) {
      return Syntax.expressionsAround(call.site(), call.frame()).stream()
          .filter(written -> written.site().equals(call.site()))
          .findFirst()
          .flatMap(written ->
              RangeIndexes.remainder(
                  written, call.argumentOrOpaque(0), call.argumentOrOpaque(1), call.frame()));
    } else if (isComputedFromCommonParts(call)) {
      return part(CommonPart.COMPUTED, call);
    } else if (OF_ENUM.contains(method)
        && call.receiver().flatMap(Constants::givenEnum).isPresent()) {
      return part(CommonPart.ENUM_CONSTANT, call);
    } else if (call.calls(THREAD, "currentThread")) {
      return Optional.of(AbstractValue.ofType(JavaType.library(THREAD)));
    } else if (call.isOn(THREAD) && OF_THREAD.contains(method)) {
      return part(CommonPart.THREAD, call);
    } else if (method.equals("getClass") && call.arguments().isEmpty()) {
      return Optional.of(call.derivedResult(JavaType.library(CLASS)));
    }
    return call.isOn(CLASS) && OF_CLASS.contains(method)
        ? part(CommonPart.CLASS_NAME, call)
        : Optional.empty();
  }

  /** The hash of a group id, for example, is no more unique than the group id. */
  private static boolean isComputedFromCommonParts(Invocation call) {
    boolean onText = call.receiver().filter(AbstractValue.Scalar.class::isInstance).isPresent();
    return LibraryMethod.DETERMINISTIC.has(onText ? STRING : call.typeName(), call.method())
        && Stream.concat(call.receiver().stream(), call.arguments().stream())
            .allMatch(operand -> Provenance.isComputedAlike(operand.asValue()));
  }

  private static Optional<AbstractValue> onAtomicNumber(Invocation call) {
    boolean alike =
        call.arguments().stream().allMatch(each -> Provenance.isComputedAlike(each.asValue()));
    if (call.method().equals("<init>")) {
      return alike ? Optional.of(counting(call)) : Optional.empty();
    } else if (!alike) {
      call.receivers().forEach(id -> call.state().setAttribute(id, COUNT, AbstractValue.opaque()));
    }
    return call.receiverAttribute(COUNT)
        .filter(count -> STEPS.contains(call.method()) && count instanceof AbstractValue.Scalar);
  }

  /** {@code IntStream.range(0, workers).forEach(index -> ...)} is a loop with a counter. */
  private static Optional<AbstractValue> onIndexes(Invocation call) {
    if (call.method().startsWith("range")) {
      return call.argument(0)
          .filter(first -> Provenance.isComputedAlike(first.asValue()))
          .filter(any -> call.argumentOrOpaque(1).sources().isEmpty())
          .map(any -> range(call));
    }
    return call.receiverAttribute(NUMBERS)
        .flatMap(numbers -> onNumbers(numbers, call))
        .or(() -> onAnyIndex(call));
  }

  private static AbstractValue range(Invocation call) {
    AbstractValue range = counting(call);
    ListedFactories.call(call)
        .ifPresent(numbers -> call.state().setAttribute(range, NUMBERS, numbers));
    return range;
  }

  private static Optional<AbstractValue> onNumbers(AbstractValue numbers, Invocation call) {
    return call.method().equals("boxed")
        ? Optional.of(numbers)
        : new ListedElements()
            .call(
                new Invocation(
                    call.site(),
                    call.type(),
                    Optional.of(numbers),
                    call.method(),
                    call.arguments(),
                    call.state(),
                    call.frame(),
                    call.engine()));
  }

  private static Optional<AbstractValue> onAnyIndex(Invocation call) {
    return call.receiverAttribute(COUNT)
        .filter(any -> call.method().equals("forEach") || call.method().equals("mapToObj"))
        .map(index ->
            call.engine()
                .run(
                    call.argumentOrOpaque(0),
                    List.of(index),
                    call.state(),
                    call.frame().inLoop(call.site()),
                    Engine.Timing.REPEATEDLY))
        .map(made -> call.state().reference(HeapObject.Sequence.ofJust(List.of(made)).opened()));
  }

  private static AbstractValue counting(Invocation call) {
    return call.newObject(
        call.typeName(), Map.of(COUNT, AbstractValue.of(CommonPart.COUNTER.value())));
  }

  private static Optional<AbstractValue> part(CommonPart part, Invocation call) {
    return Optional.of(new AbstractValue.Scalar(part.value(), call.derivedResult().sources()));
  }
}
