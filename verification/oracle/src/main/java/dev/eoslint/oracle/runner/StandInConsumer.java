package dev.eoslint.oracle.runner;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/** What a {@code KafkaConsumer} does, with faults. */
final class StandInConsumer {

  /** The first empty poll lets a program flush what it holds, and the second one try that again. */
  private static final int EMPTY_POLLS_AT_END = 3;

  private final Life life;
  private final Function<String, Broker.Member> groups;
  private final boolean autoCommit;
  private Optional<ConsumerRebalanceListener> listener = Optional.empty();
  private Optional<Broker.Member> member = Optional.empty();
  private List<TopicPartition> partitions = List.of();
  private final Set<TopicPartition> paused = new HashSet<>();
  private boolean assigned;
  private boolean evicted;
  private int emptyPolls;

  StandInConsumer(Life life, Function<String, Broker.Member> groups, boolean autoCommit) {
    this.life = life;
    this.groups = groups;
    this.autoCommit = autoCommit;
  }

  Consumer<String, String> asConsumer() {
    return Proxies.of(Consumer.class, this::handle);
  }

  @SuppressWarnings("unchecked") // The interface has the types.
  private @Nullable Object handle(Method method, Object[] arguments) {
    Object first = arguments.length == 0 ? "" : arguments[0];
    switch (method.getName()) {
      case "close" -> close();
      case "metrics" -> {
        return Map.of();
      }
      case "wakeup", "unsubscribe" -> {}
      case "pause" -> paused.addAll((Collection<TopicPartition>) first);
      case "resume" -> paused.removeAll((Collection<TopicPartition>) first);
      case "subscribe" -> {
        join(((Collection<String>) first).iterator().next());
        listener =
            arguments.length == 2
                ? Optional.of((ConsumerRebalanceListener) arguments[1])
                : Optional.empty();
      }
      case "commitSync" ->
          commit(
              first instanceof Map ? (Map<TopicPartition, OffsetAndMetadata>) first : positions());
      case "commitAsync" -> commitQuietly("commitAsync");
      case "seek" -> {
        life.requireAlive();
        member().seek((TopicPartition) first, (Long) arguments[1]);
      }
      case "seekToBeginning" -> {
        life.requireAlive();
        ((Collection<TopicPartition>) first).forEach(partition -> member().seek(partition, 0));
      }
      default -> {
        life.requireAlive();
        return switch (method.getName()) {
          case "poll" -> poll();
          case "position" -> member().position((TopicPartition) first);
          case "committed" -> member().committed();
          case "assignment" -> new LinkedHashSet<>(partitions);
          case "paused" -> Set.copyOf(paused);
          case "partitionsFor" ->
              partitions.stream()
                  .map(p -> new PartitionInfo((String) first, p.partition(), null, null, null))
                  .toList();
          case "groupMetadata" -> member().groupMetadata();
          default -> throw Proxies.notModelled(method);
        };
      }
    }
    return null;
  }

  private void join(String topic) {
    member = Optional.of(groups.apply(topic));
    life.atDeath(member()::leave);
    partitions =
        Broker.PARTITIONS.stream()
            .map(each -> new TopicPartition(topic, each.partition()))
            .toList();
  }

  private Broker.Member member() {
    return member.orElseThrow();
  }

  private ConsumerRecords<String, String> poll() {
    if (autoCommit && assigned) {
      commitQuietly("auto-commit");
    }
    Fault.Kind kind = life.begin("poll", Fault.Kind.REBALANCE, Fault.Kind.SHUTDOWN);
    if (kind == Fault.Kind.SHUTDOWN) {
      throw new WakeupException();
    }
    life.finishBackground();
    if (!assigned || evicted || kind == Fault.Kind.REBALANCE) {
      rebalance();
    }
    Map<TopicPartition, List<ConsumerRecord<String, String>>> records = new LinkedHashMap<>();
    Map<TopicPartition, OffsetAndMetadata> next = new LinkedHashMap<>();
    for (TopicPartition partition : partitions) {
      List<ConsumerRecord<String, String>> fetched =
          paused.contains(partition) ? List.of() : member().fetch(partition);
      if (!fetched.isEmpty()) {
        records.put(partition, fetched);
        next.put(partition, new OffsetAndMetadata(member().position(partition)));
      }
    }
    life.end(kind);
    emptyPolls = records.isEmpty() && paused.isEmpty() ? emptyPolls + 1 : 0;
    if (emptyPolls == EMPTY_POLLS_AT_END) {
      throw life.drain();
    }
    return new ConsumerRecords<>(records, next);
  }

  /** The partitions go and come back, at their committed offsets. */
  private void rebalance() {
    giveUpPartitions();
    paused.clear();
    evicted = false;
    assigned = true;
    Map<TopicPartition, OffsetAndMetadata> committed = member().committed();
    for (TopicPartition partition : partitions) {
      member()
          .seek(partition, committed.getOrDefault(partition, new OffsetAndMetadata(0)).offset());
    }
    listener.ifPresent(known -> known.onPartitionsAssigned(partitions));
  }

  private void giveUpPartitions() {
    if (assigned) {
      assigned = false;
      listener.ifPresent(known -> {
        if (evicted) {
          known.onPartitionsLost(partitions);
        } else {
          known.onPartitionsRevoked(partitions);
        }
      });
    }
  }

  private void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
    Fault.Kind kind =
        life.begin(
            "commitSync",
            Fault.Kind.FAILS,
            Fault.Kind.TAKES_EFFECT_AND_FAILS,
            Fault.Kind.REBALANCE);
    requireMembership(kind);
    if (kind != Fault.Kind.FAILS) {
      member().commit(offsets);
    }
    life.end(kind);
    if (kind != Fault.Kind.NONE) {
      throw new TimeoutException("The commit got no answer.");
    }
  }

  private void commitQuietly(String call) {
    Fault.Kind kind = life.begin(call, Fault.Kind.FAILS);
    if (kind != Fault.Kind.FAILS && !evicted) {
      member().commit(positions());
    }
    life.end(kind);
  }

  /** After a rebalance during the processing, offsets are refused until the next poll. */
  void requireMembership(Fault.Kind kind) {
    evicted |= kind == Fault.Kind.REBALANCE;
    if (evicted) {
      throw new CommitFailedException();
    }
  }

  private Map<TopicPartition, OffsetAndMetadata> positions() {
    life.requireAlive();
    Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
    partitions.forEach(p -> positions.put(p, new OffsetAndMetadata(member().position(p))));
    return positions;
  }

  private void close() {
    if (!life.dead()) {
      if (autoCommit) {
        commitQuietly("auto-commit");
      }
      giveUpPartitions();
    }
  }
}
