package dev.eoslint.analyzer.dialect.callback;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs a callback in place, and its fallback where it fails. */
final class CallbackSemantics implements LibrarySemantics {

  private static final Map<String, Set<String>> RUNNERS = ApiTables.groups("callback-runners");

  private static final Map<String, String> FACTORIES = ApiTables.pairs("runner-factories");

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
        .map(recovery ->
            AbstractValue.join(
                result,
                call.engine()
                    .run(recovery, arguments, call.state(), recovering, Engine.Timing.MAYBE)))
        .orElse(result);
  }
}
