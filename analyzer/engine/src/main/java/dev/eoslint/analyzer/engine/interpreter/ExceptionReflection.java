package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates the calls with which code inspects a caught exception: {@code
 * type.isInstance(failure)}, {@code failure.getClass()} and {@code failure.getCause()}. This lets
 * the interpreter follow a handler that branches on the kind of failure.
 */
record ExceptionReflection(Interpreter interpreter) {

  /** Returns what {@code call} on {@code receiver} yields if it asks for the type of something. */
  Optional<AbstractValue> answer(
      Optional<AbstractValue> receiver, EvaluatedCall call, ExecutionContext at) {
    return receiver.flatMap(
        asked ->
            call.arguments().isEmpty()
                ? ofException(asked, call, at)
                : ofClass(asked, call.arguments(), call, at));
  }

  private Optional<AbstractValue> ofException(
      AbstractValue exception, EvaluatedCall call, ExecutionContext at) {
    return switch (call.name()) {
      case "getCause" -> ExceptionTypes.cause(exception, at.state());
      case "getClass" -> interpreter.exceptionTypes().classOf(exception, call.site(), at.state());
      default -> Optional.empty();
    };
  }

  private Optional<AbstractValue> ofClass(
      AbstractValue type, List<AbstractValue> arguments, EvaluatedCall call, ExecutionContext at) {
    if (!call.name().equals("isInstance") || arguments.size() != 1) {
      return Optional.empty();
    }
    return type.text()
        .map(
            name ->
                interpreter
                    .exceptionTypes()
                    .test(arguments.get(0), at.frame().type().named(name), call.site(), at));
  }
}
