package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/**
 * Evaluates a {@code new} expression. It passes a project class or an anonymous class to {@link
 * Construction}, and a library class to the library models.
 */
record Creations(Interpreter interpreter) {
  AbstractValue evaluate(Expression.Creation creation, ExecutionContext at) {
    AbstractValue object =
        interpreter
            .recorder()
            .call(creation.site(), Method.CONSTRUCTOR, at.frame(), () -> instantiate(creation, at));
    new EagerSuppliers(interpreter).made(creation, object, at);
    return object;
  }

  private AbstractValue instantiate(Expression.Creation creation, ExecutionContext at) {
    Optional<AbstractValue> outer =
        creation.outer().map(written -> interpreter.evaluate(written, at));
    EvaluatedCall call =
        interpreter
            .calls()
            .evaluated(Method.CONSTRUCTOR, creation.arguments(), creation.site(), at);
    JavaType type =
        outer
            .flatMap(object -> at.state().object(object, Instance.class))
            .map(Instance::type)
            .orElse(at.frame().type())
            .resolve(creation.type());
    if (creation.body().isPresent()) {
      return createAnonymous(at.frame().type().inner(creation.body().get()), type, call, at);
    }
    if (type.symbol().isPresent()
        && FixedSuppliers.memoizedBy(creation, at.frame().type()).isEmpty()) {
      at.exits().throwsFrom(Thrown.UNCHECKED, at.state());
    }
    return create(type, call, outer.orElse(at.frame().self()), at);
  }

  AbstractValue create(
      JavaType type, EvaluatedCall call, AbstractValue outer, ExecutionContext at) {
    return type.symbol()
        .map(symbol -> interpreter.construction().create(symbol, call, outer, at))
        .orElseGet(
            () -> interpreter.libraryCalls().call(Optional.of(type), Optional.empty(), call, at));
  }

  /** The body of an anonymous class is a project type; what it extends may be a library type. */
  private AbstractValue createAnonymous(
      TypeSymbol body, JavaType parent, EvaluatedCall call, ExecutionContext at) {
    if (parent.symbol().isEmpty()) {
      Optional<AbstractValue> object =
          interpreter
              .libraryCalls()
              .ask(Optional.of(parent), Optional.empty(), call, at)
              .filter(AbstractValue.Reference.class::isInstance);
      if (object.isPresent()) {
        interpreter.construction().initialiseAnonymous(body, object.get(), at);
        return object.get();
      }
    }
    return interpreter.construction().create(body, call, at.frame().self(), at);
  }
}
