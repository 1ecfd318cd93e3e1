package dev.eoslint.analyzer.dialect.callback;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs a callback in place, and its fallback where it fails. */
final class CallbackSemantics implements LibrarySemantics {

  private static final String RETRY = "io.github.resilience4j.retry.Retry";
  private static final String CIRCUIT_BREAKER =
      "io.github.resilience4j.circuitbreaker.CircuitBreaker";
  private static final String FAILSAFE = "dev.failsafe.FailsafeExecutor";
  private static final String OLD_FAILSAFE = "net.jodah.failsafe.FailsafeExecutor";
  private static final String TIMER = "io.micrometer.core.instrument.Timer";
  private static final String OBSERVATION = "io.micrometer.observation.Observation";

  private static final Set<String> RESILIENCE4J =
      Set.of(
          "executeRunnable",
          "executeSupplier",
          "executeCallable",
          "executeCheckedRunnable",
          "executeCheckedSupplier");

  /** The methods that run their first argument, by type. */
  private static final Map<String, Set<String>> RUNNERS =
      Map.ofEntries(
          Map.entry("org.springframework.retry.support.RetryTemplate", Set.of("execute")),
          Map.entry("org.springframework.retry.RetryOperations", Set.of("execute")),
          Map.entry("org.springframework.core.retry.RetryTemplate", Set.of("execute", "invoke")),
          Map.entry(RETRY, RESILIENCE4J),
          Map.entry(CIRCUIT_BREAKER, RESILIENCE4J),
          Map.entry("io.github.resilience4j.ratelimiter.RateLimiter", RESILIENCE4J),
          Map.entry("io.github.resilience4j.bulkhead.Bulkhead", RESILIENCE4J),
          Map.entry(FAILSAFE, Set.of("run", "get")),
          Map.entry(OLD_FAILSAFE, Set.of("run", "get")),
          Map.entry(TIMER, Set.of("record", "recordCallable")),
          Map.entry(OBSERVATION, Set.of("observe", "observeChecked", "scoped")));

  /** The result types of the calls that usually precede a runner in a chain. */
  private static final Map<String, String> FACTORIES =
      Map.ofEntries(
          Map.entry(RETRY + "Registry.retry", RETRY),
          Map.entry(CIRCUIT_BREAKER + "Registry.circuitBreaker", CIRCUIT_BREAKER),
          Map.entry("io.micrometer.core.instrument.MeterRegistry.timer", TIMER),
          Map.entry("io.micrometer.core.instrument.Metrics.timer", TIMER),
          Map.entry(TIMER + ".builder", TIMER + ".Builder"),
          Map.entry(TIMER + ".Builder.tag", TIMER + ".Builder"),
          Map.entry(TIMER + ".Builder.tags", TIMER + ".Builder"),
          Map.entry(TIMER + ".Builder.description", TIMER + ".Builder"),
          Map.entry(TIMER + ".Builder.register", TIMER),
          Map.entry(OBSERVATION + ".createNotStarted", OBSERVATION),
          Map.entry(OBSERVATION + ".lowCardinalityKeyValue", OBSERVATION));

  @Override
  public boolean knowsType(String qualifiedName) {
    return RUNNERS.containsKey(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    Set<String> runners = RUNNERS.getOrDefault(call.typeName(), Set.of());
    if (runners.contains(call.method())) {
      return call.argument(0).map(callback -> run(callback, call));
    } else if (!runners.isEmpty() && call.method().startsWith("decorate")) {
      return call.lastArgument();
    }
    return Optional.ofNullable(FACTORIES.get(call.typeName() + "." + call.method()))
        .map(type -> AbstractValue.ofType(JavaType.library(type)));
  }

  private static AbstractValue run(AbstractValue callback, Invocation call) {
    boolean takesContext = call.typeName().startsWith("org.springframework.retry.");
    List<AbstractValue> arguments = takesContext ? List.of(AbstractValue.opaque()) : List.of();
    AbstractValue result = call.run(callback, arguments, Engine.Timing.IN_PLACE);
    Frame recovering = call.frame().inScope(new Frame.ExceptionHandler(call.site()));
    return call.argument(1)
        .filter(recovery -> takesContext)
        .map(
            recovery ->
                AbstractValue.join(
                    result,
                    call.engine()
                        .run(recovery, arguments, call.state(), recovering, Engine.Timing.MAYBE)))
        .orElse(result);
  }
}
