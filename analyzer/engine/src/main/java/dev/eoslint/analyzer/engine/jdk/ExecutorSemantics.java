package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Models single-threaded executors, such as {@code Executors.newSingleThreadExecutor()}. Their
 * tasks run on another thread but one after the other, so tasks that a loop submits are not taken
 * to be concurrent.
 */
public final class ExecutorSemantics implements LibrarySemantics {

  private static final String EXECUTORS = "java.util.concurrent.Executors";
  private static final Set<String> POOLS =
      Set.of(
          "java.util.concurrent.ThreadPoolExecutor",
          "java.util.concurrent.ScheduledThreadPoolExecutor");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (createsOneThread(invocation)) {
      return Optional.of(invocation.newObject(LibraryTypes.ONE_THREAD, Map.of()));
    } else if (invocation.isOn(LibraryTypes.ONE_THREAD)) {
      runOneAfterTheOther(invocation);
      return Optional.of(AbstractValue.opaque());
    } else if (invocation.calls("java.util.concurrent.CompletableFuture", "supplyAsync")
        && invocation
            .argument(1)
            .flatMap(AbstractValue::text)
            .equals(Optional.of(LibraryTypes.EVENT_LOOP))) {
      AbstractValue result =
          invocation.run(invocation.argumentOrOpaque(0), List.of(), Timing.MAYBE);
      return Optional.of(new AbstractValue.Opaque(invocation.type(), result.sources()));
    }
    return Optional.empty();
  }

  /**
   * Returns the possible receivers of a call, without those that another one covers. An unknown
   * executor may run tasks in any order, so a single thread beside it adds nothing but a second run
   * of each task.
   */
  public static List<AbstractValue> withoutCovered(List<AbstractValue> receivers, State state) {
    boolean anyUnknown =
        receivers.stream()
            .anyMatch(each ->
                each instanceof AbstractValue.Opaque opaque
                    && opaque.type().flatMap(JavaType::symbol).isEmpty());
    return anyUnknown
        ? receivers.stream().filter(each -> !isOneThread(each, state)).toList()
        : receivers;
  }

  private static boolean isOneThread(AbstractValue executor, State state) {
    return state
        .object(executor, HeapObject.LibraryObject.class)
        .filter(it -> it.type().is(LibraryTypes.ONE_THREAD))
        .isPresent();
  }

  private static boolean createsOneThread(Invocation invocation) {
    String method = invocation.method();
    if (invocation.isOn(EXECUTORS)) {
      return LibraryMethod.ONE_THREAD.has(method)
          || (LibraryMethod.SIZED_POOL.has(method) && isOne(invocation, 0));
    }
    boolean pool = invocation.type().filter(type -> POOLS.contains(type.name())).isPresent();
    boolean fixed = invocation.arguments().size() == 1 || isOne(invocation, 1);
    return pool && method.equals("<init>") && isOne(invocation, 0) && fixed;
  }

  private static boolean isOne(Invocation invocation, int argument) {
    return invocation
        .argument(argument)
        .flatMap(AbstractValue::text)
        .filter("1"::equals)
        .isPresent();
  }

  private static void runOneAfterTheOther(Invocation invocation) {
    State state = invocation.state();
    for (AbstractValue argument : invocation.arguments()) {
      boolean task = state.isCode(argument);
      if (task) {
        invocation
            .engine()
            .run(argument, List.of(), state, invocation.frame().outOfLoops(), Timing.ELSEWHERE);
      }
    }
  }
}
