package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.knowledge.library.ThreadApi;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;

/**
 * Models {@code Thread.start()}, thread builders and scoped values: it interprets the task that
 * they are given, on another thread or in place, as the API would run it.
 */
final class ThreadSemantics implements LibrarySemantics {

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    String type = invocation.typeName();
    String method = invocation.method();
    if (invocation.calls("java.lang.Thread", "start")
        && invocation.receiverAs(Instance.class).isPresent()) {
      return Optional.of(
          invocation.run(invocation.receiver().orElseThrow(), List.of(), Timing.ELSEWHERE));
    } else if (ThreadApi.runsInScope(type, method)) {
      return runTask(invocation, Timing.IN_PLACE);
    } else if (ThreadApi.makesThread(type, method)
        && runTask(invocation, Timing.ELSEWHERE).isEmpty()) {
      return Optional.empty();
    }
    return ThreadApi.resultOf(type, method).map(JavaType::library).map(AbstractValue::ofType);
  }

  /** A task whose code is not known leaves the call to the defaults of unseen code. */
  private static Optional<AbstractValue> runTask(Invocation invocation, Timing timing) {
    return invocation
        .lastArgument()
        .filter(task -> !task.references().isEmpty())
        .map(task -> invocation.run(task, List.of(), timing));
  }
}
