package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Recognizes an entry of a stored map or list that gets a value calculated from its old one. */
final class EmbeddedCounters {
  private static final Set<String> OPERATORS = Set.of("+", "-", "*", "/");

  /** The keys that the code has read from each collection; empty for one that is no constant. */
  private final Map<Check, Set<Optional<String>>> keysRead = new HashMap<>();

  static boolean readsEntry(Invocation call) {
    return call.method().equals("get") || call.method().equals("getOrDefault");
  }

  /** Sees a call on a collection, and returns whether it changes an entry by some amount. */
  boolean accumulates(Check collection, Invocation call) {
    Optional<String> key = call.argumentOrOpaque(0).text();
    Set<Optional<String>> read = keysRead.computeIfAbsent(collection, first -> new HashSet<>());
    if (readsEntry(call)) {
      read.add(key);
    }
    return switch (call.method()) {
      case "put", "set", "replace" ->
          read.contains(key)
              && Computed.operandsOf(List.of(call.argumentOrOpaque(1)), call.state())
                  .anyMatch(collection::equals);
      case "merge" -> calculates(call.argumentOrOpaque(2), 0, call);
      case "compute", "computeIfPresent" -> calculates(call.argumentOrOpaque(1), 1, call);
      default -> false;
    };
  }

  /** Returns whether a function does arithmetic on the parameter at index {@code old}. */
  private static boolean calculates(AbstractValue function, int old, Invocation call) {
    HeapObject.Closure closure =
        call.state().object(function, HeapObject.Closure.class).orElse(null);
    if (closure == null) {
      return false;
    }
    Expression code = closure.code();
    if (code instanceof Expression.Lambda lambda && lambda.parameters().size() > old) {
      Variable parameter = lambda.parameters().get(old);
      return TreeWalk.find(Expression.class, lambda.body())
          .filter(EmbeddedCounters::isArithmetic)
          .flatMap(sum -> Syntax.partsOf(sum).stream())
          .filter(Expression.Name.class::isInstance)
          .flatMap(operand -> new TypedExpression(operand, closure.in()).variable().stream())
          .anyMatch(operand -> operand.declaration().equals(parameter));
    }
    return code instanceof Expression.MethodReference && isArithmetic(code);
  }

  private static boolean isArithmetic(Expression code) {
    return code instanceof Expression.Binary binary
        ? OPERATORS.contains(binary.operator())
        : code.methodName().filter(LibraryName.ARITHMETIC_METHOD::matches).isPresent();
  }
}
