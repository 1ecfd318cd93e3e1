package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.TransactionalIdentity.Fencing;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;

/**
 * How a version of Spring Kafka makes the transactional ids of its listeners, and fences them.
 *
 * <p>Source: {@code doSendOffsets} and {@code setupSubBatchPerPartition} of {@code
 * KafkaMessageListenerContainer}.
 *
 * @param perPartition whether the id of a record listener holds its partition
 * @param batchesPerPartition whether that of a batch listener does too
 */
public record ListenerIds(boolean perPartition, boolean batchesPerPartition, Fencing fencing) {

  /**
   * Returns the listener ids for a module's Spring Kafka version and the modes that its code sets.
   */
  public static ListenerIds of(ModuleContext module) {
    KafkaVersion version =
        module.dependencies().version("org.springframework.kafka:spring-kafka").orElse(null);
    if (version == null) {
      return new ListenerIds(false, false, Fencing.UNKNOWN);
    } else if (version.major() >= 3 || version.compareTo(new KafkaVersion(2, 1, 10)) < 0) {
      return new ListenerIds(false, false, Fencing.BY_GROUP);
    }
    JavaProject project = module.project();
    boolean byId =
        version.isMinorOrLater(KafkaVersion.of(2, 6))
            ? project.mentions("EOSMode.V1", "EOSMode.ALPHA")
            : !project.mentions("EOSMode.BETA");
    boolean splitsBatches =
        project.mentions("setSubBatchPerPartition(")
            ? !project.mentions("setSubBatchPerPartition(false")
            : byId && version.isMinorOrLater(KafkaVersion.of(2, 5));
    return new ListenerIds(true, splitsBatches, byId ? Fencing.BY_SHARED_ID : Fencing.BY_GROUP);
  }

  /**
   * Returns a prefix as listeners with ids for each partition use it. A partition has one consumer
   * at a time, so a constant prefix is then correct.
   */
  public TransactionalIdentity withPartition(TransactionalIdentity prefix) {
    Value suffix = new Value.PerInstance(Provenance.PER_PARTITION, false, List.of(prefix.site()));
    return prefix.value().textByDefault().isPresent()
        ? new TransactionalIdentity(
                Value.concatenation(List.of(prefix.value(), suffix)), prefix.site(), true)
            .with(fencing)
        : prefix.with(fencing);
  }
}
