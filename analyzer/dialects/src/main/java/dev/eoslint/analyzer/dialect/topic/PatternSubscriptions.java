package dev.eoslint.analyzer.dialect.topic;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import java.util.Map;
import java.util.Optional;

/** The regular expressions that consumers subscribe to. */
public record PatternSubscriptions(FactCollector facts) implements LibrarySemantics {
  private static final String PATTERN = "java.util.regex.Pattern";
  private static final String SUBSCRIPTION_PATTERN =
      "org.apache.kafka.clients.consumer.SubscriptionPattern";
  private static final String EXPRESSION = "regular expression";

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    boolean compiles = call.calls(PATTERN, "compile") || call.creates(SUBSCRIPTION_PATTERN);
    return call.argument(0)
        .filter(text -> compiles && call.arguments().size() == 1)
        .filter(text -> text.asValue().textByDefault().isPresent())
        .map(text -> call.newObject(call.typeName(), Map.of(EXPRESSION, text)));
  }

  @Override
  public void observe(Invocation call) {
    if (call.method().equals("subscribe")) {
      expressionOf(call.argumentOrOpaque(0), call.state())
          .ifPresent(pattern ->
              call.receivers().stream()
                  .flatMap(id -> facts.client(id).stream())
                  .forEach(consumer -> consumer.addTopicPattern(pattern.asValue())));
    }
  }

  /** Returns the text of a compiled pattern. */
  public static Optional<AbstractValue> expressionOf(AbstractValue pattern, State state) {
    return state.attribute(pattern, EXPRESSION);
  }
}
