package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.api.TopicLabels;
import dev.eoslint.analyzer.dialect.kafka.consumer.Batches;
import dev.eoslint.analyzer.dialect.kafka.consumer.PlainLoops;
import dev.eoslint.analyzer.dialect.kafka.consumer.RecordParameters;
import dev.eoslint.analyzer.dialect.kafka.consumer.ShareConsumers;
import dev.eoslint.analyzer.dialect.kafka.consumer.StaticMembers;
import dev.eoslint.analyzer.dialect.kafka.consumer.StopSignals;
import dev.eoslint.analyzer.dialect.kafka.offsets.OffsetSemantics;
import dev.eoslint.analyzer.dialect.kafka.producer.BeanMethods;
import dev.eoslint.analyzer.dialect.kafka.producer.ClosingMethods;
import dev.eoslint.analyzer.dialect.kafka.producer.HeldRecords;
import dev.eoslint.analyzer.dialect.kafka.producer.LibraryHooks;
import dev.eoslint.analyzer.dialect.kafka.producer.ProducerFailures;
import dev.eoslint.analyzer.dialect.kafka.producer.Resends;
import dev.eoslint.analyzer.dialect.kafka.producer.UnclosedProducers;
import dev.eoslint.analyzer.dialect.kafka.transaction.Abandonment;
import dev.eoslint.analyzer.dialect.kafka.transaction.ExecutionEnds;
import dev.eoslint.analyzer.dialect.kafka.transaction.ForbiddenCalls;
import dev.eoslint.analyzer.dialect.kafka.transaction.NextRequests;
import dev.eoslint.analyzer.dialect.kafka.transaction.RedundantWaits;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What kafka-clients do, for everything that is not a producer or consumer itself. */
public final class KafkaClientSemantics implements LibrarySemantics {

  /** Attribute of a record to send: its topic. */
  public static final String TOPIC = "topic";

  private static final String CONTENT = "content";

  private static final String CLIENTS = "org.apache.kafka.clients.";

  private final ConfigConstants constants;
  private final FactCollector facts;
  private final ProducerSemantics producers;
  private final ConsumerSemantics consumers;

  private final OffsetSemantics offsets;

  private final Resends resends;
  private final RedundantWaits waits;
  private final SendResults results;
  private final HeldRecords held;
  private final NextRequests nextRequests;

  /** Creates semantics that tell {@code facts} what they see. */
  public KafkaClientSemantics(ConfigConstants constants, FactCollector facts) {
    this.constants = constants;
    this.facts = facts;
    this.waits = new RedundantWaits(facts);
    this.results = new SendResults(facts, waits);
    this.held = new HeldRecords(facts);
    this.producers = new ProducerSemantics(facts, results, waits, held);
    this.consumers = new ConsumerSemantics(facts);

    this.offsets = new OffsetSemantics(facts);

    this.resends = new Resends(facts);
    this.nextRequests = new NextRequests(facts);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return KafkaTypes.isKnown(qualifiedName)
        || Handlers.isKnown(qualifiedName)
        || SingletonBeans.isKnown(qualifiedName)
        || BeanMethods.isKnown(qualifiedName);
  }

  @Override
  public Optional<HeapObject> symbolic(JavaType type) {
    Optional<JavaType> asked = Optional.of(type);
    return KafkaTypes.isProducer(asked)
            || KafkaTypes.isConsumer(asked)
            || KafkaTypes.isShareConsumer(asked)
        ? Optional.of(new LibraryObject(type, Optional.empty(), Map.of()))
        : Optional.empty();
  }

  /** Without it, a path that does not call the producer would seem to agree with all others. */
  @Override
  public Optional<Typestate> statusFromOutside(JavaType type) {
    return KafkaTypes.isProducer(Optional.of(type))
        ? Optional.of(new ProducerTypestate.Unseen())
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    if (typeName.equals(KafkaTypes.ISOLATION_LEVEL)) {
      return Optional.of(AbstractValue.known(textOfEnum(field), site));
    }
    return constants.value(typeName, field).map(value -> AbstractValue.known(value, site));
  }

  /**
   * The text that {@code IsolationLevel.toString} gives since clients 3.1, and that users of older
   * ones make of it; the name of the constant is another text, which Kafka rejects.
   */
  private static String textOfEnum(String constant) {
    return constant.toLowerCase(Locale.ROOT);
  }

  @Override
  public Optional<List<Failure>> failures(Invocation invocation) {

    resends.attempts(invocation);
    if (endsProcess(invocation)
        || ClosingMethods.isOne(invocation)
        || KafkaTypes.isData(invocation.typeName())) {
      return Optional.of(List.of());
    } else if (invocation.method().equals("<init>")) {
      return otherFailures(invocation);
    } else if (KafkaTypes.isProducer(invocation.type())) {
      startFollowing(invocation);
      ForbiddenCalls.note(invocation);
      nextRequests.attempts(invocation);
      return Optional.of(ProducerFailures.of(invocation));
    } else if (KafkaTypes.isConsumer(invocation.type())) {
      consumers.attempts(invocation);
      return Optional.of(consumerFailures(invocation));
    }
    return results.failures(invocation).or(() -> otherFailures(invocation));
  }

  /** Clients throw nothing that a method has to declare. */
  private static Optional<List<Failure>> otherFailures(Invocation invocation) {
    return invocation
        .type()
        .filter(type -> type.name().startsWith(CLIENTS))
        .map(type -> List.of(Failure.of(Failure.UNCHECKED)));
  }

  /**
   * Consumers are woken up in what they wait for.
   *
   * <p>Source: the methods of {@code KafkaConsumer} that document a {@code WakeupException}; {@code
   * close} does not let one out.
   */
  private static List<Failure> consumerFailures(Invocation invocation) {
    Failure unchecked = Failure.of(Failure.UNCHECKED);
    return LibraryName.BLOCKING_CONSUMER_METHOD.matches(invocation.method())
        ? List.of(Failure.of(KafkaExceptions.WAKEUP), unchecked)
        : List.of(unchecked);
  }

  /** A producer from outside has no protocol state before its first call. */
  private static void startFollowing(Invocation invocation) {
    State state = invocation.state();
    invocation.receivers().stream()
        .filter(producer -> state.statuses(producer).isEmpty())
        .forEach(producer -> state.setStatus(producer, new ProducerTypestate.Unseen()));
  }

  @Override
  public Optional<String> superClassOf(String exception) {
    return KafkaExceptions.superClassOf(exception);
  }

  @Override
  public boolean throwsOnly(String exception) {
    return KafkaExceptions.isKafkas(exception);
  }

  @Override
  public boolean takesBack(String method) {
    return method.equals(ProducerCall.Kind.ABORT.method());
  }

  @Override
  public void executionEnds(State state, Optional<String> exception, Frame frame) {
    new ExecutionEnds(facts, nextRequests, state, frame).note(exception);
    new UnclosedProducers(facts).executionEnds(state, exception.isEmpty(), frame.detachments());
    if (exception.isEmpty()) {
      held.executionEnds(state, frame.detachments());
    }
    nextRequests.executionEnds(state, exception.isEmpty(), frame);
  }

  @Override
  public void onEscape(AbstractValue value, State state, Frame frame, Engine engine) {
    new UnclosedProducers(facts).onEscape(value);
    LibraryHooks.handedOver(value, state);
  }

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    results.dropped(result, call, state, frame);
    consumers.resultDropped(result, call, state);
  }

  @Override
  public void calledAgain(
      MethodSymbol method, List<AbstractValue> arguments, Site call, State state, Frame frame) {
    results.calledAgain(method, arguments, call, state, frame);
  }

  @Override
  public List<AbstractValue> passedIn(
      MethodSymbol method, List<AbstractValue> arguments, State state, Frame frame) {
    return RecordParameters.attribute(method, arguments, state, frame);
  }

  @Override
  public boolean followsSubclassesOf(String qualifiedName) {
    return symbolic(JavaType.library(qualifiedName)).isPresent();
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    Abandonment.noteWaiting(invocation);
    StopSignals.note(invocation);
    if (endsProcess(invocation)) {
      new Abandonment(facts).exits(invocation);
      invocation.state().markUnreachable();
      return Optional.of(AbstractValue.opaque());
    } else if (ClosingMethods.isOne(invocation)) {
      ClosingMethods.close(invocation);
      return Optional.of(AbstractValue.opaque());
    }
    new PlainLoops(facts).notePassedOn(invocation);
    HeldRecords.called(invocation);
    StaticMembers.called(invocation);
    waits.called(invocation);
    if (KafkaTypes.isProducer(invocation.type())) {
      return producers.call(invocation);
    } else if (KafkaTypes.isConsumer(invocation.type())) {
      return consumers.call(invocation);
    } else if (KafkaTypes.isShareConsumer(invocation.type())) {
      return new ShareConsumers(facts).call(invocation);
    } else if (invocation.calls("org.apache.kafka.common.Uuid", "randomUuid")) {
      return Optional.of(
          AbstractValue.of(new Value.Random("Uuid.randomUuid()", List.of(invocation.site()))));
    } else if (invocation.creates(KafkaTypes.PRODUCER_RECORD)) {
      return Optional.of(described(KafkaTypes.PRODUCER_RECORD, invocation));
    } else if (invocation.calls(KafkaTypes.PRODUCER_RECORD, "headers")
        || invocation.calls(KafkaTypes.HEADERS, "add")
        || invocation.calls(KafkaTypes.HEADERS, "remove")) {
      return Optional.of(invocation.derivedResult(JavaType.library(KafkaTypes.HEADERS)));
    } else if (invocation.creates(KafkaTypes.TOPIC_PARTITION)) {
      return Optional.of(described(KafkaTypes.TOPIC_PARTITION, invocation));
    } else if (invocation.calls(KafkaTypes.PARTITION_INFO, TOPIC)
        || invocation.calls(KafkaTypes.TOPIC_PARTITION, TOPIC)) {
      return invocation.receiverAttribute(TOPIC);
    }
    offsets.noteDroppedNextOffsets(invocation);

    return results
        .call(invocation)
        .or(() -> offsets.call(invocation))
        .or(() -> Batches.call(invocation));
  }

  /** Kafka's own {@code Exit} ends the process unless a test says otherwise. */
  private static boolean endsProcess(Invocation invocation) {
    return LibraryMethod.EXITS.has(invocation.typeName(), invocation.method())
        || invocation.calls(KafkaTypes.EXIT, "exit")
        || invocation.calls(KafkaTypes.EXIT, "halt");
  }

  /**
   * Returns the topic that {@code value} names: itself a text, or the topic of the records or
   * partitions that it can be.
   */
  public static Value topicOf(AbstractValue value, State state) {
    List<LibraryObject> objects = state.objects(value, LibraryObject.class);
    if (objects.isEmpty()) {
      return TopicLabels.of(value, state).orElseGet(value::asValue);
    }
    return Value.oneOf(
        objects.stream()
            .map(object -> object.attribute(TOPIC).orElseGet(AbstractValue::opaque))
            .map(topic -> TopicLabels.of(topic, state).orElseGet(topic::asValue))
            .toList());
  }

  /** Returns an object that remembers its topic and what flows into it. */
  private static AbstractValue described(String type, Invocation invocation) {
    Map<String, AbstractValue> attributes = new HashMap<>();
    invocation.argument(0).ifPresent(topic -> attributes.put(TOPIC, topic));
    attributes.put(
        CONTENT,
        AbstractValue.derivedFrom(Sources.ofAll(invocation.arguments(), invocation.state())));
    return invocation.newObject(type, attributes);
  }
}
