package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.ProducerCall;

/**
 * Producer calls that a class hands to a task queue or a lazy publisher as method references. No
 * execution may reach them, which does not prove that they never run.
 */
final class DeferredCalls {

  private DeferredCalls() {}

  /** Returns whether another method of the class that makes {@code call} refers to {@code kind}. */
  static boolean include(ProducerCall.Kind kind, Invocation call) {
    return call.frame().type().declaration().methods().stream()
        .filter(method -> !method.site().contains(call.site()))
        .flatMap(method -> TreeWalk.find(Expression.MethodReference.class, method))
        .anyMatch(reference -> reference.name().equals(kind.method()));
  }
}
