package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.TransactionalIdentity.Fencing;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a version of Spring Kafka makes the transactional ids of its listeners, and fences them.
 *
 * <p>Source: {@code doSendOffsets} and {@code setupSubBatchPerPartition} of {@code
 * KafkaMessageListenerContainer}.
 *
 * @param version that of Spring Kafka, if the build shows it
 * @param elsewhere the modes that the code sets on containers that are not known
 * @param hidden whether the version is unknown for good, so that none may be assumed
 */
public record ListenerIds(
    Optional<KafkaVersion> version, ContainerModes elsewhere, boolean hidden) {

  /** A container that begins transactions. */
  public record Listener(boolean batches, ContainerModes modes) {

    /** A record listener with default modes, for containers whose properties are not tracked. */
    public static final Listener OF_RECORDS = new Listener(false, ContainerModes.DEFAULTS);
  }

  /**
   * Returns the listener ids of a module.
   *
   * @param attributed the setters of modes whose container factory is known
   */
  public static ListenerIds of(ModuleContext module, Set<Site> attributed) {
    Optional<KafkaVersion> version =
        module.dependencies().version("org.springframework.kafka:spring-kafka");
    return new ListenerIds(
        version,
        version.filter(ListenerIds::hasIdsPerPartition).isPresent()
            ? ContainerModes.setElsewhere(module.project(), attributed)
            : ContainerModes.DEFAULTS,
        version.isEmpty() && module.dependencies().hidesParent());
  }

  private static boolean hasIdsPerPartition(KafkaVersion version) {
    return version.major() < 3 && version.compareTo(new KafkaVersion(2, 1, 10)) >= 0;
  }

  /** Returns whether the ids of a listener may hold its partition. */
  public boolean mayBePerPartition(Listener listener) {
    return hidden || possibleModes(listener).anyMatch(modes -> arePerPartition(listener, modes));
  }

  /** Returns whether they do, whichever containers get the modes that are set elsewhere. */
  boolean arePerPartition(Listener listener) {
    return possibleModes(listener).allMatch(modes -> arePerPartition(listener, modes));
  }

  private Stream<ContainerModes> possibleModes(Listener listener) {
    return Stream.of(listener.modes(), listener.modes().or(elsewhere));
  }

  private boolean arePerPartition(Listener listener, ContainerModes modes) {
    return version.filter(ListenerIds::hasIdsPerPartition).isPresent()
        && (!listener.batches()
            || modes.splitsBatches().orElseGet(() -> fencesById(modes) && isAtLeast(5)));
  }

  /** Returns what fences the old owner of a partition that {@code listener} takes over. */
  public Fencing fencingOf(Listener listener) {
    if (version.isEmpty()) {
      return Fencing.UNKNOWN;
    }
    if (possibleModes(listener)
        .anyMatch(modes -> arePerPartition(listener, modes) && fencesById(modes))) {
      return Fencing.BY_SHARED_ID;
    }
    return possibleModes(listener).anyMatch(this::fencesById)
        ? Fencing.BY_REUSED_ID
        : Fencing.BY_GROUP;
  }

  /** Returns what a new prefix must be like, so that it fences the zombies of listeners. */
  public String prefixToAdvise() {
    return fencingOf(Listener.OF_RECORDS) == Fencing.BY_SHARED_ID
        ? "a prefix, which must be constant if listeners use it"
        : "a prefix that is unique to each instance";
  }

  private boolean fencesById(ContainerModes modes) {
    return modes.fencesById().orElseGet(() -> !isAtLeast(6));
  }

  private boolean isAtLeast(int minorOf2) {
    return version.filter(known -> known.isMinorOrLater(KafkaVersion.of(2, minorOf2))).isPresent();
  }

  /**
   * Returns a prefix as listeners with ids for each partition use it. A partition has one consumer
   * at a time, so a constant prefix is then correct.
   *
   * @param proven whether each listener that may use the prefix is seen to have such ids
   */
  public static TransactionalIdentity withPartition(
      TransactionalIdentity prefix, Fencing fencing, boolean proven) {
    Value suffix = new Value.PerInstance(Provenance.PER_PARTITION, false, List.of(prefix.site()));
    return prefix.value().textByDefault().isPresent()
        ? new TransactionalIdentity(
                Value.concatenation(List.of(prefix.value(), suffix)), prefix.site(), true)
            .with(proven ? fencing : Fencing.UNTRACED)
        : prefix.with(fencing);
  }
}
