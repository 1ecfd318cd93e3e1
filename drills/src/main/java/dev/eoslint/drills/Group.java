package dev.eoslint.drills;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** The application's consumer group. */
record Group(String name, Admin admin, Waiter waiter) {

  Set<String> members() throws Exception {
    return members(any -> true);
  }

  private Set<String> members(Predicate<MemberDescription> which) throws Exception {
    try {
      return waiter.answer(admin.describeConsumerGroups(List.of(name)).all()).values().stream()
          .flatMap(group -> group.members().stream())
          .filter(which)
          .map(MemberDescription::consumerId)
          .collect(Collectors.toSet());
    } catch (GroupIdNotFoundException notYetUsed) {
      return Set.of();
    }
  }

  /** Returns the members that have a partition of the topic. During a rebalance there are none. */
  Set<String> readersOf(String topic) throws Exception {
    return members(member ->
        member.assignment().topicPartitions().stream()
            .anyMatch(partition -> partition.topic().equals(topic)));
  }

  /**
   * Waits for the end of a rebalance, and returns the readers of the topic. A consumer that is
   * closed while it joins blocks its group until its session expires.
   */
  @CanIgnoreReturnValue
  Set<String> awaitReaders(String topic) throws Exception {
    Set<String> readers = new HashSet<>();
    waiter.until(
        () -> readers.addAll(readersOf(topic)),
        Reason.COULD_NOT_RUN,
        () -> "no member of the group '%s' reads '%s'.".formatted(name, topic));
    return readers;
  }

  void awaitEmpty() throws Exception {
    waiter.until(
        () -> members().isEmpty(),
        Reason.COULD_NOT_RUN,
        () ->
            "the group '%s' still has members. Stopping the application must close its consumers, and nothing else may use the group."
                .formatted(name));
  }

  /**
   * Removes the members of a process that has ended, which would stay until their sessions expire.
   */
  void evictMembers() throws Exception {
    if (!members().isEmpty()) {
      try {
        waiter.answer(
            admin
                .removeMembersFromConsumerGroup(name, new RemoveMembersFromConsumerGroupOptions())
                .all());
      } catch (KafkaException refused) {
        // Not every broker evicts under every group protocol, but the sessions do expire.
        awaitEmpty();
      }
    }
  }

  Map<TopicPartition, Long> offsets() throws Exception {
    return waiter
        .answer(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata())
        .entrySet()
        .stream()
        .filter(entry -> entry.getValue() != null)
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().offset()));
  }

  /** Commits these offsets for the stopped application, and waits until they can be read back. */
  void moveTo(Map<TopicPartition, Long> offsets) throws Exception {
    awaitEmpty();
    Map<TopicPartition, OffsetAndMetadata> request = new HashMap<>();
    offsets.forEach((partition, offset) -> request.put(partition, new OffsetAndMetadata(offset)));
    waiter.until(
        () -> {
          waiter.answer(admin.alterConsumerGroupOffsets(name, request).all());
          return offsets().entrySet().containsAll(offsets.entrySet());
        },
        Reason.COULD_NOT_RUN,
        () -> "the offsets of the group '%s' cannot be set.".formatted(name));
  }
}
