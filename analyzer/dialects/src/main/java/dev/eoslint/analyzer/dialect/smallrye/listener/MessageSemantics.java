package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.kafka.api.TopicLabels;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.dialect.smallrye.channel.MessagingTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@code Message} and its Kafka subtypes: what they hold, and whose acknowledgment they carry. */
public final class MessageSemantics implements LibrarySemantics {

  /** The type of a message that the application makes, which acknowledges nothing. */
  private static final JavaType NEW_MESSAGE = JavaType.library(MessagingTypes.OUTGOING_RECORD);

  private static final int TOPIC_KEY_AND_VALUE = 3;

  private final FactCollector facts;
  private int redirectedIn = -1;

  public MessageSemantics(FactCollector facts) {
    this.facts = facts;
  }

  /** Returns whether acknowledging {@code value} acknowledges the record of the listener. */
  public static boolean carriesAcknowledgment(AbstractValue value, State state) {
    return value
            .typeIfOpaque()
            .filter(type -> MessagingTypes.isMessage(type.name()) && !type.equals(NEW_MESSAGE))
            .isPresent()
        && ListenerCalls.derivesFromRecord(value, state);
  }

  /** Returns the topic of a send to {@code channel}, which any record can override. */
  public Value topicOf(Channel channel, AbstractValue sent, Site send, State state) {
    if (redirectedIn != facts.execution()) {
      return channel.topic();
    }
    Value own =
        sent instanceof AbstractValue.Scalar
            ? Value.unknown()
            : KafkaClientSemantics.topicOf(sent, state);
    return own instanceof Value.Unknown ? Value.unknown(send) : own;
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return MessagingTypes.isKnown(qualifiedName);
  }

  @Override
  public void observe(Invocation call) {
    if (call.method().equals("withTopic")
        || call.creates("org.apache.kafka.clients.producer.ProducerRecord")
        || isRecordWithTopic(call)) {
      redirectedIn = facts.execution();
    }
  }

  private static boolean isRecordWithTopic(Invocation call) {
    return call.calls(MessagingTypes.KAFKA_RECORD, "of")
        && call.arguments().size() >= TOPIC_KEY_AND_VALUE;
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    // The type of the metadata's builder is lost along a chain of calls.
    if (call.method().equals("withTopic")
        && call.type().isEmpty()
        && call.arguments().size() == 1) {
      return Optional.of(
          TopicLabels.addressed(call.derivedResult(), call.argumentOrOpaque(0), call));
    } else if (isRecordWithTopic(call)) {
      return Optional.of(
          TopicLabels.addressed(derivedMessage(call), call.argumentOrOpaque(0), call));
    } else if (!MessagingTypes.isMessage(call.typeName())) {
      return Optional.empty();
    }
    String method = call.method();
    if (method.equals("ack") || method.equals("nack")) {
      facts
          .trace()
          .add(
              method.equals("ack") ? Operation.Basic.ACKNOWLEDGE : Operation.Basic.REPOSITION,
              call);
      return Optional.of(call.derivedResult());
    } else if (method.equals("getPayload")) {
      return Optional.of(new AbstractValue.Opaque(payloadType(call), sources(call)));
    } else if (method.equals("of")
        || method.equals("from")
        || LibraryName.MESSAGE_COPYING_METHOD.matches(method)) {
      return Optional.of(derivedMessage(call));
    }
    return Optional.empty();
  }

  private static Optional<JavaType> payloadType(Invocation call) {
    return call.type()
        .filter(type -> type.is(MessagingTypes.MESSAGE) || !MessagingTypes.isBatch(type))
        .flatMap(type -> type.arguments().stream().reduce((key, value) -> value));
  }

  private static AbstractValue derivedMessage(Invocation call) {
    Optional<ListenerRun> run = ListenerRun.around(call.frame());
    for (AbstractValue argument : call.arguments()) {
      if (call.state().object(argument, Closure.class).isPresent()) {
        run.ifPresent(ListenerRun::markAcknowledgmentCallback);
        call.run(argument, List.of(), Timing.ELSEWHERE);
      }
    }
    boolean chained =
        call.receiver()
            .or(() -> call.argument(0).filter(any -> call.method().equals("from")))
            .filter(source -> carriesAcknowledgment(source, call.state()))
            .isPresent();
    if (chained) {
      run.ifPresent(ListenerRun::markPassingMessageOn);
    }
    return new AbstractValue.Opaque(
        Optional.of(chained ? JavaType.library(MessagingTypes.MESSAGE) : NEW_MESSAGE),
        sources(call));
  }

  private static Set<Integer> sources(Invocation call) {
    return Sources.ofAll(
        Stream.concat(call.receiver().stream(), call.arguments().stream()).toList(), call.state());
  }
}
