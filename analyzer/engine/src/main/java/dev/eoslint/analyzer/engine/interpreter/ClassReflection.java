package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.dispatch.ObjectClasses;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates the calls with which code asks for the class of an object: {@code getClass()}, and
 * {@code isInstance}, {@code isAssignableFrom} and {@code cast} of a class literal. This lets the
 * interpreter follow a handler that branches on the kind of a failure or of its cause, and a bus
 * that picks a handler by the class of a command.
 */
record ClassReflection(Interpreter interpreter) {

  /** Returns what {@code call} on {@code receiver} yields if it asks for the type of something. */
  Optional<AbstractValue> answer(
      Optional<AbstractValue> receiver, EvaluatedCall call, ExecutionContext at) {
    return switch (call.arguments().size()) {
      case 0 -> receiver.flatMap(object -> onObject(object, call, at));
      case 1 -> receiver.flatMap(type -> onClass(type, call.arguments().get(0), call, at));
      default -> Optional.empty();
    };
  }

  private Optional<AbstractValue> onObject(
      AbstractValue object, EvaluatedCall call, ExecutionContext at) {
    return switch (call.name()) {
      case "getCause" -> ExceptionTypes.cause(object, at.state());
      case "getClass" ->
          interpreter
              .exceptionTypes()
              .classOf(object, call.site(), at.state())
              .or(() ->
                  classOf(object, at)
                      .map(type -> AbstractValue.known(type.qualifiedName(), call.site())));
      default -> Optional.empty();
    };
  }

  /** Returns the class of an object in watched code. A bean has that of its proxy. */
  private Optional<TypeSymbol> classOf(AbstractValue object, ExecutionContext at) {
    return interpreter.relevance().isWatched(at)
        ? ObjectClasses.of(object, at.state())
            .filter(type -> !type.isLocal() && !interpreter.framework().manages(type))
        : Optional.empty();
  }

  private Optional<AbstractValue> onClass(
      AbstractValue type, AbstractValue argument, EvaluatedCall call, ExecutionContext at) {
    return switch (call.name()) {
      case "isInstance" -> named(type, at).map(tested -> isInstance(argument, tested, call, at));
      case "isAssignableFrom" ->
          ownClass(type, at)
              .flatMap(parent -> ownClass(argument, at).map(own -> own.lineage().contains(parent)))
              .map(answer -> AbstractValue.known(answer.toString(), call.site()));
      case "cast" -> ownClass(type, at).map(target -> cast(argument, target, at));
      default -> Optional.empty();
    };
  }

  private AbstractValue isInstance(
      AbstractValue value, JavaType tested, EvaluatedCall call, ExecutionContext at) {
    return tested
        .symbol()
        .flatMap(type -> TypeTests.isInstance(value, type, at.state()))
        .map(is -> AbstractValue.known(is.toString(), call.site()))
        .orElseGet(() ->
            interpreter
                .exceptionTypes()
                .test(value, tested, call.site(), at)
                .withSources(value.sources()));
  }

  private static AbstractValue cast(AbstractValue value, TypeSymbol type, ExecutionContext at) {
    AbstractValue narrowed = TypeTests.narrowed(value, type, at.state());
    return narrowed instanceof AbstractValue.Opaque opaque
            && opaque.type().flatMap(JavaType::symbol).isEmpty()
        ? opaque.as(Optional.of(JavaType.of(type)))
        : narrowed;
  }

  /**
   * Returns the unknown result of a method such as {@code <T> T convert(Object from, Class<T>
   * type)} with the type that the class argument gives it. Reflection hides how the method fills or
   * finds that object, so it derives from the arguments, like the result of a library's method.
   */
  static AbstractValue withClassArgument(
      AbstractValue result,
      MethodSymbol method,
      List<AbstractValue> arguments,
      ExecutionContext at) {
    if (!(result instanceof AbstractValue.Opaque opaque)
        || opaque.type().flatMap(JavaType::symbol).isPresent()) {
      return result;
    }
    List<Variable> parameters = method.declaration().parameters();
    for (int index = 0; index < Math.min(parameters.size(), arguments.size()); index++) {
      TypeName parameter = parameters.get(index).type();
      if (parameter.simpleName().equals("Class") && parameter.arguments().size() == 1) {
        Optional<JavaType> type =
            ownClass(arguments.get(index), at)
                .flatMap(given ->
                    bound(method.returnType(), parameter.arguments().get(0).name(), given));
        if (type.isPresent()) {
          return opaque.as(type).withSources(AbstractValue.union(arguments));
        }
      }
    }
    return result;
  }

  /** Returns {@code T}, {@code Optional<T>} or the like with a class in place of that variable. */
  private static Optional<JavaType> bound(JavaType written, String variable, TypeSymbol given) {
    if (written.arguments().size() == 1) {
      return bound(written.arguments().get(0), variable, given)
          .map(argument -> written.withArguments(List.of(argument)));
    }
    return written.symbol().isEmpty() && written.name().equals(variable)
        ? Optional.of(JavaType.of(given).withArrayDepth(written.arrayDepth()))
        : Optional.empty();
  }

  /** Returns the class of the project that a value of {@code Class} stands for. */
  static Optional<TypeSymbol> ownClass(AbstractValue literal, ExecutionContext at) {
    return named(literal, at).flatMap(JavaType::symbol);
  }

  private static Optional<JavaType> named(AbstractValue literal, ExecutionContext at) {
    return literal.text().map(at.frame().type()::named);
  }
}
