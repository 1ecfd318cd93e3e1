package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.dialect.kafka.api.GroupMetadata;
import dev.eoslint.analyzer.dialect.kafka.consumer.PipelineJoining;
import dev.eoslint.analyzer.dialect.kafka.consumer.ShareConsumers;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.TransactionClock;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.OffsetsFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.SentOffsets;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.GroupReference;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@code sendOffsetsToTransaction}: whose offsets, and how their group is named. */
public record OffsetTransfers(FactCollector facts) {

  public void send(int producer, Invocation invocation) {
    AbstractValue group = invocation.argumentOrOpaque(1);
    List<GroupMetadata> metadata = metadata(group, invocation.state());
    List<InTransaction> open = OpenTransactions.of(producer, invocation.state());
    Action.OffsetCommit commit =
        new Action.OffsetCommit(
            invocation.site(), means(group, invocation), invocation.frame().path());
    List<Integer> polling = new ArrayList<>();
    List<Integer> owners = owners(group, invocation);
    for (InTransaction transaction : open) {
      transaction.scope().add(OpenTransactions.relativeTo(commit, transaction));
      TransactionClock.start(transaction.scope(), invocation.state());
      polling.addAll(polling(transaction, group, invocation));
      transaction.scope().addOffsetOwners(owners);
      for (int consumer : consumersBehind(metadata, polling)) {
        new PipelineJoining(facts).join(consumer, transaction, invocation);
      }
    }
    List<Integer> polled = polling.stream().distinct().toList();
    LastOffsets.sent(invocation, facts);
    if (polled.isEmpty() && metadata.isEmpty()) {
      open.forEach(
          transaction -> new ShareConsumers(facts).noteOffsetsBeside(transaction, invocation));
    }
    facts.see(
        new OffsetsFact(
            invocation.site(),
            reference(group, metadata, invocation),
            facts.client(producer),
            polled.size() == 1 ? facts.client(polled.get(0)) : Optional.empty(),
            polled.isEmpty()
                ? facts.processing(invocation.frame()).filter(PipelineFact::isOfGroup).isPresent()
                : polled.size() == 1
                    && owners.containsAll(polled)
                    && isFromGroup(polled.get(0), invocation.state()),
            isForeign(metadata, polled),
            invocation.frame().path()));
    LastOffsets.committed(invocation, facts);
    note(commit, facts.client(producer), invocation);
  }

  /**
   * Notes offsets that a framework sends for the application, with the arguments of the producer's
   * method.
   */
  public void sendThrough(Optional<ClientFact> producer, Invocation invocation) {
    note(commitThrough(invocation), producer, invocation);
  }

  /** Returns the commit of such a call. Without a second argument, it passes the group id. */
  public static Action.OffsetCommit commitThrough(Invocation invocation) {
    boolean byId = invocation.arguments().size() < 2 || isGroupId(invocation.argumentOrOpaque(1));
    return new Action.OffsetCommit(
        invocation.site(),
        byId ? Action.Means.TRANSACTION_WITH_GROUP_ID : Action.Means.TRANSACTION,
        invocation.frame().path());
  }

  private void note(
      Action.OffsetCommit commit, Optional<ClientFact> producer, Invocation invocation) {
    AbstractValue group = invocation.argumentOrOpaque(1);
    List<Integer> named =
        metadata(group, invocation.state()).stream().map(GroupMetadata::consumer).toList();
    List<ClientFact> consumers =
        (named.isEmpty() ? owners(group, invocation) : named)
            .stream()
                .flatMap(id -> facts.client(id).stream())
                .filter(client -> client.configs().get(0).role() == ClientRole.CONSUMER)
                .distinct()
                .toList();
    if (!isPassedOn(group, invocation)) {
      facts.see(
          new SentOffsets(commit, producer, consumers, namedGroup(group, invocation.state())));
    }
  }

  /** A poll that failed, or that was not made, leaves the same metadata. */
  private static List<GroupMetadata> metadata(AbstractValue group, State state) {
    List<GroupMetadata> all =
        group.references().stream()
            .flatMap(id -> state.statuses(id, GroupMetadata.class).stream())
            .toList();
    return all.stream()
        .filter(each -> each.polledSince() || !all.contains(each.afterPoll()))
        .toList();
  }

  private static Action.Means means(AbstractValue group, Invocation invocation) {
    List<GroupMetadata> metadata = metadata(group, invocation.state());
    if (!metadata.isEmpty()) {
      return metadata.stream().allMatch(each -> isOfNoMember(each, invocation.state()))
          ? Action.Means.TRANSACTION_WITH_METADATA_OF_NO_MEMBER
          : Action.Means.TRANSACTION_WITH_GROUP_METADATA;
    }
    boolean bare = invocation.state().object(group, LibraryObject.class).isPresent();
    return bare || isGroupId(group)
        ? Action.Means.TRANSACTION_WITH_GROUP_ID
        : Action.Means.TRANSACTION;
  }

  private static boolean isOfNoMember(GroupMetadata metadata, State state) {
    List<ConsumerTypestate.Polled> polls = PipelineJoining.polls(metadata.consumer(), state);
    return !polls.isEmpty()
        && polls.stream()
            .allMatch(poll -> poll.subscription() == ConsumerTypestate.Subscription.CODE);
  }

  private static GroupReference reference(
      AbstractValue group, List<GroupMetadata> metadata, Invocation invocation) {
    State state = invocation.state();
    if (metadata.size() == 1 && group instanceof AbstractValue.Reference) {
      return new GroupReference.OfConsumer(
          metadata.get(0).call(), isOutdated(metadata.get(0), state));
    }
    Optional<Site> creation =
        state.object(group, LibraryObject.class).flatMap(LibraryObject::creation);
    if (creation.isPresent() && state.attribute(group, OffsetSemantics.GROUP_ID).isPresent()) {
      return new GroupReference.Bare(creation.get(), namedGroup(group, state));
    } else if (isGroupId(group)) {
      return new GroupReference.GroupId(group.asValue(), isPassedOn(group, invocation));
    }
    return new GroupReference.Unseen();
  }

  private static boolean isGroupId(AbstractValue group) {
    return group instanceof AbstractValue.Scalar
        || (group instanceof AbstractValue.Opaque opaque
            && opaque.type().filter(type -> type.is("java.lang.String")).isPresent());
  }

  /** A decorator of a producer has the same method and leaves the group to its caller. */
  private static boolean isPassedOn(AbstractValue group, Invocation invocation) {
    return invocation.frame().method().stream()
        .map(MethodSymbol::declaration)
        .filter(method -> method.name().equals(invocation.method()))
        .flatMap(method -> method.parameters().stream())
        .flatMap(parameter -> invocation.state().variable(parameter.name()).stream())
        .anyMatch(value -> value.equals(group));
  }

  /** Metadata that was read before the loop does not know of rebalances inside of it. */
  private static boolean isOutdated(GroupMetadata metadata, State state) {
    return metadata.polledSince()
        && PipelineJoining.polls(metadata.consumer(), state).stream()
            .anyMatch(poll ->
                poll.subscription() != ConsumerTypestate.Subscription.CODE
                    && !poll.loops().isEmpty()
                    && !metadata.loops().containsAll(poll.loops()));
  }

  /** A consumer that is passed in counts as subscribed unless the code assigns its partitions. */
  private boolean isFromGroup(int consumer, State state) {
    boolean passedIn =
        state.object(consumer, LibraryObject.class).flatMap(LibraryObject::creation).isEmpty();
    List<ConsumerTypestate.Polled> polls = PipelineJoining.polls(consumer, state);
    return !polls.isEmpty()
        && polls.stream()
            .map(ConsumerTypestate.Polled::subscription)
            .allMatch(how ->
                how == ConsumerTypestate.Subscription.GROUP
                    || (passedIn && how == ConsumerTypestate.Subscription.UNSEEN));
  }

  private static boolean isForeign(List<GroupMetadata> metadata, List<Integer> polled) {
    return metadata.size() == 1
        && polled.size() == 1
        && metadata.get(0).consumer() != polled.get(0);
  }

  /** The consumers whose data flows into the offsets, or else those that poll in the same loop. */
  private List<Integer> polling(
      InTransaction transaction, AbstractValue group, Invocation invocation) {
    State state = invocation.state();
    Set<Integer> sources = Sources.ofAll(invocation.argument(0).stream().toList(), state);
    Set<Integer> polled = state.protocol().idsOf(ConsumerTypestate.Polled.class);
    List<Integer> found = polled.stream().filter(sources::contains).toList();
    return found.isEmpty()
        ? polled.stream()
            .filter(id -> pollsWith(id, transaction, state) && mayBeOf(id, group, state))
            .toList()
        : found;
  }

  private boolean mayBeOf(int consumer, AbstractValue group, State state) {
    List<GroupMetadata> metadata = metadata(group, state);
    if (!metadata.isEmpty()) {
      return metadata.stream().anyMatch(each -> each.consumer() == consumer);
    }
    Optional<String> named = namedGroup(group, state).text();
    return named.isEmpty()
        || groupIds(consumer).flatMap(id -> id.text().stream()).allMatch(named.get()::equals);
  }

  /** The consumers that the offsets are shown to belong to, by data flow or by their group. */
  private List<Integer> owners(AbstractValue group, Invocation invocation) {
    State state = invocation.state();
    Set<Integer> shown = Sources.ofAll(invocation.argument(0).stream().toList(), state);
    metadata(group, state).forEach(each -> shown.add(each.consumer()));
    Value named = namedGroup(group, state);
    return state.objectsWithStatus().stream()
        .filter(id ->
            shown.contains(id)
                || (!named.hasPart(Value.Unknown.class)
                    && groupIds(id).anyMatch(named::sameMeaning)))
        .toList();
  }

  private static Value namedGroup(AbstractValue group, State state) {
    return state.attribute(group, OffsetSemantics.GROUP_ID).orElse(group).asValue();
  }

  private Stream<Value> groupIds(int consumer) {
    return facts.client(consumer).stream()
        .flatMap(client -> client.settings("group.id"))
        .map(Setting::value);
  }

  /** The group metadata names the consumer; else it is the only one that can be meant. */
  private static List<Integer> consumersBehind(
      List<GroupMetadata> metadata, List<Integer> polling) {
    if (!metadata.isEmpty()) {
      return metadata.stream().map(GroupMetadata::consumer).distinct().toList();
    }
    return polling.size() == 1 ? polling : List.of();
  }

  private static boolean pollsWith(int consumer, InTransaction transaction, State state) {
    return PipelineJoining.polls(consumer, state).stream()
        .filter(poll -> poll.detachments() == transaction.detachments())
        .anyMatch(
            poll -> poll.loops().isEmpty() || transaction.loops().contains(poll.loops().get(0)));
  }
}
