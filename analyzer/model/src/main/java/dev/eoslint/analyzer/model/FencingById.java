package dev.eoslint.analyzer.model;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Why only its transactional id keeps the old owner of a partition from committing. The usual
 * advice, an id for each instance, would end that fencing, so each reason has its own.
 *
 * <p>Source: KIP-98, and KIP-447, since which the generation of the group can fence instead.
 */
public enum FencingById {
  /** Spring Kafka appends the partition to the prefix, and passes only the group id. */
  SHARED_PREFIX(
      "Use one constant prefix in all instances, since only that fences the listeners in this version or EOSMode. Give a template or manager that starts other transactions its own with HOSTNAME, by setTransactionIdPrefix()."),
  /** Spring Kafka passes only the group id, and its ids hold no partition. */
  OLD_CONTAINER(
      "Upgrade to Spring Kafka 2.6 or later without EOSMode.V1, on brokers 2.5 or later, and only then give each instance its own prefix. Until then only the id fences a zombie, so run one instance with a constant prefix."),
  /** The framework passes only the group id, whatever the application does. */
  FRAMEWORK(
      "Run one instance with a constant id: the framework sends the offsets with just a group id, so only the id fences a zombie. If you need several, give each its own id and deduplicate downstream."),
  /** The consumer is no member of its group. */
  OWN_PARTITIONS(
      "Use a stable id for each input partition, or a constant one for a single instance. The consumer assigns its own partitions, so only the id fences a zombie."),
  /** The client has no {@code groupMetadata()}. */
  OLD_CLIENT(
      "Use a stable id for each input partition, or a constant one for a single instance: only the id fences a zombie here. An id for each instance needs an upgrade to Kafka 2.5 or later, and consumer.groupMetadata() with the offsets."),
  /** The code names the group by its id alone. */
  GROUP_ID(
      "Send the offsets with consumer.groupMetadata() instead of a group id, and only then give each instance its own id. Until then only the id fences a zombie, which takes a stable id for each input partition.");

  private final String advice;

  FencingById(String advice) {
    this.advice = advice;
  }

  /** Returns the sentences that replace the advice to give each instance its own id. */
  public String advice() {
    return advice;
  }

  /** Returns the {@link #advice} for a producer, or the {@code usual} one if it has no reason. */
  public static String adviceOr(String usual, Producer producer, KafkaApplication application) {
    return of(producer, application).map(FencingById::advice).orElse(usual);
  }

  /** Returns the same for one of the ids of a producer. */
  public static String adviceOr(
      String usual, TransactionalIdentity id, Producer producer, KafkaApplication application) {
    return of(id, producer, application).map(FencingById::advice).orElse(usual);
  }

  /** Returns the reason for one of the ids of a producer, if it has one. */
  public static Optional<FencingById> of(
      TransactionalIdentity id, Producer producer, KafkaApplication application) {
    return switch (id.fencing()) {
      case BY_SHARED_ID -> Optional.of(SHARED_PREFIX);
      case BY_REUSED_ID -> Optional.of(OLD_CONTAINER);
      case BY_GROUP, UNKNOWN, UNTRACED -> of(producer, application);
    };
  }

  /** Returns the first reason that the transactions of a producer give, whatever its id is. */
  public static Optional<FencingById> of(Producer producer, KafkaApplication application) {
    Stream<FencingById> ofCommits =
        application.transactions().stream()
            .filter(scope -> belongsTo(scope, producer))
            .flatMap(scope ->
                scope.offsetCommits().stream()
                    .flatMap(commit -> ofCommit(commit, scope, application).stream()));
    // A transaction holds only the calls that are in it on every path.
    Stream<FencingById> ofCalls =
        application.protocol().offsets().stream()
            .filter(call ->
                call.producer().filter(it -> it.creation().equals(producer.creation())).isPresent())
            .filter(call ->
                call.group() instanceof GroupReference.Bare
                    || (call.group() instanceof GroupReference.GroupId id && !id.passedOn()))
            .map(call ->
                application.versions().hasGroupMetadataAt(call.site()) ? GROUP_ID : OLD_CLIENT);
    // A loop that sends no offsets yet is told to, and can only pass a group id.
    Stream<FencingById> ofLoops =
        application.pipelines().stream()
            .flatMap(pipeline -> pipeline.transaction().stream())
            .filter(scope -> scope.kind() == TransactionScope.Kind.PRODUCER_CALLS)
            .filter(scope -> belongsTo(scope, producer))
            .filter(scope -> !application.versions().hasGroupMetadataAt(scope.begin()))
            .map(_ -> OLD_CLIENT);
    return Stream.of(ofCommits, ofCalls, ofLoops)
        .flatMap(Function.identity())
        .min(Comparator.naturalOrder());
  }

  /** Returns whether a transaction is of this producer, or of an unseen one in its module. */
  private static boolean belongsTo(TransactionScope scope, Producer producer) {
    return scope
        .producer()
        .map(each -> each.creation().equals(producer.creation()))
        .orElseGet(() -> producer.module().contains(scope.begin().file()));
  }

  private static Optional<FencingById> ofCommit(
      Action.OffsetCommit commit, TransactionScope scope, KafkaApplication application) {
    boolean old = !application.versions().hasGroupMetadataAt(commit.site());
    return switch (commit.means()) {
      case TRANSACTION_WITH_METADATA_OF_NO_MEMBER -> Optional.of(OWN_PARTITIONS);
      case TRANSACTION_WITH_GROUP_ID -> {
        if (scope.producer().filter(it -> it.framework() == Framework.MICRONAUT_KAFKA).isPresent()
            && scope.kind() == TransactionScope.Kind.LISTENER_CONTAINER) {
          yield Optional.of(FRAMEWORK);
        }
        yield Optional.of(old ? OLD_CLIENT : GROUP_ID);
      }
      case TRANSACTION -> old ? Optional.of(OLD_CLIENT) : Optional.empty();
      case TRANSACTION_WITH_GROUP_METADATA, CONSUMER -> Optional.empty();
    };
  }
}
