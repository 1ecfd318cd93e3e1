package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;

/**
 * Models a collection or stream that is the result of a yes-or-no query, such as the rows of a
 * duplicate check, where non-empty means yes. It keeps the link to the query through calls such as
 * {@code rows.stream().findFirst()}, so that a later condition is known to test that query.
 */
final class QueryResultSemantics implements LibrarySemantics {

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.receiver().isPresent()
        && invocation.receiver().get() instanceof Opaque answer
        && answer.reply().isPresent()
        && answer.type().map(Sequences::isCollection).orElse(true)) {
      return onAnswer(answer, invocation);
    }
    return Optional.empty();
  }

  private static Optional<AbstractValue> onAnswer(Opaque answer, Invocation invocation) {
    String method = invocation.method();
    if (LibraryMethod.SAME_ANSWER.has(method)) {
      return Optional.of(answer);
    } else if (LibraryMethod.TELLS_ANSWER.has(method)) {
      return Optional.of(saying(answer, element(answer)));
    } else if (LibraryMethod.MAPS.has(method)) {
      invocation.argument(0).ifPresent(mapper -> run(mapper, answer, invocation));
      return Optional.of(saying(answer, Optional.empty()));
    }
    return Optional.empty();
  }

  private static void run(AbstractValue mapper, Opaque answer, Invocation invocation) {
    invocation
        .engine()
        .run(
            mapper,
            List.of(new Opaque(element(answer), answer.sources())),
            invocation.state(),
            invocation.frame().inLoop(invocation.site()),
            Timing.REPEATEDLY);
  }

  private static Optional<JavaType> element(Opaque answer) {
    return answer.type().flatMap(JavaType::elementType);
  }

  private static AbstractValue saying(Opaque answer, Optional<JavaType> type) {
    return new Opaque(type, answer.sources(), answer.reply());
  }
}
