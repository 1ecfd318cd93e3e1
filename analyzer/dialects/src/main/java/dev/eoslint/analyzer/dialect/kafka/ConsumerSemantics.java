package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.kafka.api.GroupMetadata;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.consumer.PipelineJoining;
import dev.eoslint.analyzer.dialect.kafka.consumer.PlainLoops;
import dev.eoslint.analyzer.dialect.kafka.consumer.RebalanceListeners;
import dev.eoslint.analyzer.dialect.kafka.consumer.Rounds;
import dev.eoslint.analyzer.dialect.kafka.consumer.StartupPolls;
import dev.eoslint.analyzer.dialect.kafka.consumer.StaticMembers;
import dev.eoslint.analyzer.dialect.kafka.consumer.Subscriptions;
import dev.eoslint.analyzer.dialect.kafka.offsets.ConsumerCommits;
import dev.eoslint.analyzer.dialect.kafka.offsets.OffsetHoles;
import dev.eoslint.analyzer.dialect.kafka.offsets.OffsetSemantics;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate.Subscription;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Round;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.GroupCall;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** {@code KafkaConsumer}: creation, subscriptions, polls, commits. */
final class ConsumerSemantics {

  private static final Set<String> GROUP_CALLS =
      Set.of("subscribe", "groupMetadata", "commitSync", "commitAsync");

  private final FactCollector facts;
  private final Subscriptions subscriptions;
  private final PlainLoops loops;

  private final RebalanceListeners listeners;
  private final ConsumerCommits commits;
  private final StartupPolls startupPolls;
  private final OffsetHoles holes;

  ConsumerSemantics(FactCollector facts) {
    this.facts = facts;
    this.subscriptions = new Subscriptions(facts);
    this.loops = new PlainLoops(facts);

    this.listeners = new RebalanceListeners(facts);
    this.commits = new ConsumerCommits(facts, loops);
    this.startupPolls = new StartupPolls(facts);
    this.holes = new OffsetHoles(facts);
  }

  void resultDropped(AbstractValue result, Site call, State state) {
    startupPolls.dropped(result, call, state);
  }

  Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.method().equals("<init>")) {
      return Optional.of(create(invocation));
    }
    List<Integer> consumers = invocation.receivers();

    startupPolls.called(invocation);
    consumers.forEach(consumer -> apply(consumer, invocation));
    if (invocation.method().equals("poll")) {
      return Optional.of(records(consumers, invocation));
    }
    return Optional.of(result(consumers, invocation));
  }

  /**
   * Notes that a call begins, which may fail. A poll is where a consumer takes part in a rebalance,
   * and one that is woken up or meets an unreadable record may have done so before.
   */
  void attempts(Invocation invocation) {
    if (invocation.method().equals("poll")) {
      invocation.receivers().forEach(consumer -> ageMetadata(consumer, invocation.state()));
    }
  }

  private AbstractValue create(Invocation invocation) {
    ClientConfig config = ConfigView.of(ClientRole.CONSUMER, invocation);
    ClientFact fact = facts.newClient(invocation, config);
    Map<String, AbstractValue> attributes = StaticMembers.attributes(config);
    fact.setCopies(StaticMembers.copies(attributes, invocation));
    AbstractValue.Reference object = invocation.newObject(KafkaTypes.KAFKA_CONSUMER, attributes);
    invocation.state().setStatus(object.id(), new ConsumerTypestate.Idle(Subscription.UNSEEN));
    facts.addConsumer(object.id(), fact);
    return object;
  }

  private void apply(int consumer, Invocation invocation) {
    State state = invocation.state();
    noteGroupCall(consumer, invocation.site(), invocation.method());
    switch (invocation.method()) {
      case "subscribe" -> {
        addTopics(consumer, invocation);
        facts.client(consumer).ifPresent(ClientFact::markSubscribing);
        subscribe(consumer, Subscription.GROUP, state);
        Subscriptions.remember(consumer, invocation);

        invocation.argument(1).ifPresent(listener -> listeners.run(consumer, listener, invocation));
        setBack(consumer, state);
      }
      case "assign" -> {
        addTopics(consumer, invocation);
        subscribe(consumer, Subscription.CODE, state);

        setBack(consumer, state);
      }
      case "seek", "seekToBeginning", "seekToEnd" -> {
        setsPosition(consumer, state);
        invocation.givenObjects().stream()
            .forEach(offset -> state.changeStatuses(offset, Typestate::afterUnseenUse));
      }
      case "unsubscribe" -> setBack(consumer, state);
      case "close" -> {
        StaticMembers.closed(consumer, invocation);
        setBack(consumer, state);
      }
      case "poll" -> {
        poll(consumer, invocation);
        facts.client(consumer).ifPresent(client -> holes.inspect(invocation, client.creation()));
      }
      case "commitSync", "commitAsync" -> commits.commit(consumer, invocation);
      case "beginningOffsets",
          "committed",
          "endOffsets",
          "listTopics",
          "offsetsForTimes",
          "partitionsFor",
          "position" ->
          facts.client(consumer).ifPresent(ClientFact::markQuerying);
      default -> {
        // Other calls do not change what is followed.
      }
    }
  }

  private void noteGroupCall(int consumer, Site site, String method) {
    Optional<ClientFact> client = facts.client(consumer);
    if (GROUP_CALLS.contains(method) && client.isPresent()) {
      facts.see(
          GroupCall.class, model -> new GroupCall(site, method, model.consumer(client.get())));
    }
  }

  private void setBack(int consumer, State state) {
    Rounds.change(consumer, state, Round::setBack);
  }

  private static void subscribe(int consumer, Subscription subscription, State state) {
    boolean polled = !PipelineJoining.polls(consumer, state).isEmpty();
    if (!polled) {
      state.setStatus(consumer, new ConsumerTypestate.Idle(subscription));
    }
  }

  private void addTopics(int consumer, Invocation invocation) {
    topics(invocation)
        .forEach(topic -> facts.client(consumer).ifPresent(fact -> fact.addTopic(topic)));
  }

  /** Setting a consumer back after an abort is no way of keeping positions. */
  private void setsPosition(int consumer, State state) {
    boolean afterAbort =
        PipelineJoining.polls(consumer, state).stream().anyMatch(poll -> poll.round().aborted());
    if (!afterAbort && !isAborted(state)) {
      facts.client(consumer).ifPresent(ClientFact::markKeepingPositions);
    }
    facts.loops().markPositioned(consumer);
    setBack(consumer, state);
  }

  /** Whether a transaction was aborted, perhaps before anything was sent in it. */
  private static boolean isAborted(State state) {
    return state.allStatuses(ProducerTypestate.Ready.class).stream()
        .anyMatch(ready -> ready.by() == ProducerCall.Kind.ABORT);
  }

  private void poll(int consumer, Invocation invocation) {

    subscriptions.polls(consumer, invocation);

    Subscriptions.polled(
        consumer,
        invocation.site(),
        invocation.frame().loops(),
        invocation.state(),
        invocation.frame());
    facts.client(consumer).ifPresent(ClientFact::markReading);
  }

  private static void ageMetadata(int consumer, State state) {
    for (int object : state.protocol().idsOf(GroupMetadata.class)) {
      state.changeStatuses(
          object,
          status ->
              status instanceof GroupMetadata metadata && metadata.consumer() == consumer
                  ? metadata.afterPoll()
                  : status);
    }
  }

  private static List<Value> topics(Invocation invocation) {
    return invocation
        .argumentAs(0, Sequence.class)
        .map(Sequence::elements)
        .orElse(List.of(invocation.argumentOrOpaque(0)))
        .stream()
        .map(element -> KafkaClientSemantics.topicOf(element, invocation.state()))
        .toList();
  }

  private AbstractValue records(List<Integer> consumers, Invocation invocation) {
    Set<Integer> sources = new TreeSet<>(consumers);
    consumers.forEach(consumer -> sources.add(loops.polls(consumer, invocation)));
    return new AbstractValue.Opaque(Optional.of(KafkaTypes.records()), sources);
  }

  private AbstractValue result(List<Integer> consumers, Invocation invocation) {
    Set<Integer> sources = new TreeSet<>(consumers);
    return switch (invocation.method()) {
      case "groupMetadata" -> groupMetadata(consumers, invocation);
      case "partitionsFor" -> partitionsOf(invocation);
      case "position", "committed", "assignment" -> AbstractValue.derivedFrom(sources);
      default -> AbstractValue.opaque();
    };
  }

  private AbstractValue groupMetadata(List<Integer> consumers, Invocation invocation) {
    AbstractValue.Reference metadata = invocation.newObject(KafkaTypes.GROUP_METADATA, Map.of());
    if (consumers.size() == 1) {
      Typestate status =
          new GroupMetadata(invocation.site(), invocation.frame().loops(), consumers.get(0), false);
      invocation.state().setStatus(metadata.id(), status);
      facts.client(consumers.get(0)).stream()
          .filter(consumer -> consumer.configs().size() == 1)
          .flatMap(consumer -> consumer.configs().get(0).lastSetting("group.id").stream())
          .filter(group -> !group.conditional())
          .forEach(group ->
              invocation
                  .state()
                  .setAttribute(
                      metadata,
                      OffsetSemantics.GROUP_OF_CONSUMER,
                      AbstractValue.of(group.value())));
    }
    return metadata;
  }

  private static AbstractValue partitionsOf(Invocation invocation) {
    AbstractValue partition =
        invocation.newObject(
            KafkaTypes.PARTITION_INFO,
            Map.of(KafkaClientSemantics.TOPIC, invocation.argumentOrOpaque(0)));
    return invocation.state().reference(new Sequence(List.of(partition), false, Optional.empty()));
  }
}
