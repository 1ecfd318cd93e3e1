package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** One run of a drill: the steps that all faults are made of, and the records sent so far. */
final class DrillRun {
  final Plan plan;
  final Cluster cluster;
  final Waiter waiter;
  final Group group;
  final Instance application;

  private final Map<TopicPartition, Long> startOffsets;
  private final List<RecordMetadata> sent = new ArrayList<>();

  DrillRun(Plan plan, Cluster cluster, Group group, Instance application) throws Exception {
    this.plan = plan;
    this.cluster = cluster;
    this.waiter = cluster.waiter();
    this.group = group;
    this.application = application;
    this.startOffsets = cluster.endOffsets(plan.topic());
  }

  DrillResult perform(Fault fault) throws Exception {
    List<Caveat> caveats = fault.caveats(this);
    caveats.forEach(this::requireAccepted);
    if (!plan.skipsUnread()) {
      requireNothingUnread();
    }
    // Without an offset, auto.offset.reset=latest would skip the records and still seem to catch
    // up.
    rewind();
    Optional<String> output = plan.outputTopic();
    Map<TopicPartition, Long> outputStarts =
        output.isPresent() ? cluster.endOffsets(output.get()) : Map.of();
    fault.inject(this);
    stop();
    return new DrillResult(
        output.isPresent()
            ? Optional.of(cluster.read(output.get(), outputStarts))
            : Optional.empty(),
        caveats.stream().map(Caveat::text).toList());
  }

  private void requireAccepted(Caveat caveat) {
    if (!plan.accepted().contains(caveat)) {
      throw new InconclusiveDrillError(
          Reason.CAVEAT_NOT_ACCEPTED,
          "%s To go on without that, add %s().".formatted(caveat.text(), caveat.acceptance()));
    }
  }

  /** Fails if moving the group to the end would skip records, which it would never get again. */
  private void requireNothingUnread() throws Exception {
    group.awaitEmpty();
    Map<TopicPartition, Long> committed = new HashMap<>(group.offsets());
    committed.keySet().retainAll(startOffsets.keySet());
    boolean isBehind =
        startOffsets.entrySet().stream()
            .anyMatch(end -> committed.getOrDefault(end.getKey(), 0L) < end.getValue());
    // The offsets alone would also count the markers of transactions and deleted records.
    int unread = isBehind ? cluster.count(plan.topic(), committed) : 0;
    if (unread > 0) {
      throw new InconclusiveDrillError(
          Reason.COULD_NOT_RUN,
          "the group '%s' has %d unread %s on '%s'. Let the application catch up first, use a new topic, or add skipUnreadRecords()."
              .formatted(group.name(), unread, unread == 1 ? "record" : "records", plan.topic()));
    }
  }

  int partitions() {
    return startOffsets.size();
  }

  /** Moves the stopped application to the first record of this run. */
  void rewind() throws Exception {
    group.moveTo(startOffsets);
  }

  void stop() throws Exception {
    application.stop();
    if (application.isProcess()) {
      group.evictMembers();
    }
  }

  void restart() throws Exception {
    stop();
    group.awaitEmpty();
    application.start();
  }

  void send(List<Input> records) throws Exception {
    cluster.withProducer(Map.of(), producer -> send(records, producer));
  }

  void send(List<Input> records, Producer<Object, Object> producer) throws Exception {
    for (Input record : records) {
      sent.add(waiter.answer(producer.send(record.to(plan.topic(), null))));
    }
  }

  /** Puts the sentinel, if there is one, behind the records in each of their partitions. */
  void sendSentinel() throws Exception {
    sendSentinel(sent.stream().map(RecordMetadata::partition).distinct().toList());
  }

  /** Puts the sentinel, if there is one, into each partition, so that every worker gets one. */
  void sendSentinelToAllPartitions() throws Exception {
    sendSentinel(startOffsets.keySet().stream().map(TopicPartition::partition).sorted().toList());
  }

  private void sendSentinel(List<Integer> partitions) throws Exception {
    if (plan.sentinel().isEmpty()) {
      return;
    }
    Input sentinel = plan.sentinel().get();
    cluster.withProducer(
        Map.of(),
        producer -> {
          for (int partition : partitions) {
            sent.add(waiter.answer(producer.send(sentinel.to(plan.topic(), partition))));
          }
        });
  }

  /** Returns the sent records that the group has not committed. */
  List<RecordMetadata> uncommitted() throws Exception {
    Map<TopicPartition, Long> offsets = group.offsets();
    return sent.stream()
        .filter(record ->
            offsets.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L)
                <= record.offset())
        .toList();
  }

  void awaitCommit() throws Exception {
    waiter.until(() -> uncommitted().isEmpty(), Reason.NEVER_CAUGHT_UP, this::describeLag);
  }

  /** Waits until the application is done with all that was sent. */
  void catchUp() throws Exception {
    sendSentinel();
    awaitCommit();
    waiter.until(
        plan.finished(),
        Reason.NEVER_CAUGHT_UP,
        () -> "the offsets are committed, but the condition of finishedWhen() is still false.");
  }

  String describeLag() throws Exception {
    String hint;
    if (group.members().isEmpty()) {
      hint =
          "The group has no member: the application has stopped, or uses another group or broker.";
    } else if (plan.sentinel().isEmpty()) {
      hint =
          "If the application commits a skipped record only with the next one, add a sentinel().";
    } else {
      hint = "Its log may show a record that keeps failing.";
    }
    return "the group '%s' has not committed %d of %d records on '%s'. %s"
        .formatted(group.name(), uncommitted().size(), sent.size(), plan.topic(), hint);
  }
}
