package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import java.util.stream.Stream;

/** Tells from syntax what an expression hands to code that may change the map in it. */
final class MapUses {
  private MapUses() {}

  /**
   * Returns the arguments of a call that does more than print or copy them, and the receiver of
   * {@code props::put}.
   */
  static Stream<Expression> handedOnBy(Expression code) {
    Stream<Expression> operands = Stream.empty();
    if (code instanceof Expression.Call call
        && !Reporting.isReport(call.name())
        && !call.name().equals("putAll")) {
      operands = call.arguments().stream();
    } else if (code instanceof Expression.MethodReference method) {
      operands = Stream.of(method.scope());
    }
    return operands;
  }

  /** Returns the receiver of a {@code put} or its like. */
  static Stream<Expression> writtenBy(Expression code) {
    return code instanceof Expression.Call call && LibraryMethod.WRITES_MAP.has(call.name())
        ? call.scope().stream()
        : Stream.empty();
  }
}
