package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/**
 * Supplies a symbolic client when a method is called on a static field or getter that is {@code
 * null}, on the assumption that other code, such as a start-up hook, sets it. The field itself
 * still reads as {@code null}, so code that creates the client on first use is followed.
 */
record UnsetClients(Interpreter interpreter) {

  /** Returns the client of a static field or getter that is {@code null} when it is called on. */
  Optional<AbstractValue> heldBy(Expression receiver, ExecutionContext at) {
    if (receiver instanceof Expression.Call getter) {
      return ownerOf(getter.scope(), at)
          .flatMap(type -> type.methods(getter.name(), 0).stream().findFirst())
          .filter(method -> method.declaration().isStatic())
          .map(it -> client(it.owner(), getter.name(), it.declaration().returnType(), at));
    } else if (receiver instanceof Expression.Name local
        && at.state().variable(local.identifier()).isPresent()) {
      return Optional.empty();
    }
    String name = receiver.lastName().orElse("");
    return ownerOf(
            receiver instanceof Expression.Select it ? Optional.of(it.scope()) : Optional.empty(),
            at)
        .flatMap(type -> type.fieldInScope(name))
        .filter(StaticFields::isStatic)
        .map(field -> client(field.owner(), name, field.declaration().type(), at));
  }

  private Optional<TypeSymbol> ownerOf(Optional<Expression> qualifier, ExecutionContext at) {
    return qualifier.isEmpty()
        ? Optional.of(at.frame().type())
        : interpreter.names().typeMeant(qualifier.get(), at).flatMap(JavaType::symbol);
  }

  /**
   * All calls on a Kafka client go to one object, so that a send is seen to be in its transaction.
   * Of any other client, the type is enough.
   */
  private AbstractValue client(
      TypeSymbol owner, String name, TypeName declared, ExecutionContext at) {
    State state = at.state();
    JavaType type = owner.resolve(declared);
    String key = "client in " + owner.qualifiedName() + "." + name;
    if (state.singleton(key).isEmpty() && interpreter.relevance().isClient(type)) {
      interpreter
          .symbolicInputs()
          .materialise(AbstractValue.opaque(), type, state)
          .references()
          .forEach(id -> state.rememberSingleton(key, id));
    }
    return state
        .singleton(key)
        .<AbstractValue>map(AbstractValue.Reference::new)
        .orElseGet(() -> AbstractValue.ofType(type));
  }
}
