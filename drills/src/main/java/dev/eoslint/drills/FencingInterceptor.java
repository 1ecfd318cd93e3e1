package dev.eoslint.drills;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@link Drill#fenceBeforeCommit} act between a send and its commit. Add it to {@code
 * interceptor.classes} of the application's producer. Outside that drill it does nothing.
 */
@Api
public final class FencingInterceptor implements ProducerInterceptor<Object, Object> {
  /** Kafka creates the interceptors, so only static state connects them with a drill. */
  static final Set<Listener> LISTENERS = ConcurrentHashMap.newKeySet();

  private Optional<String> transactionalId = Optional.empty();

  /** Runs on the producer's network thread, which cannot commit until it returns. */
  interface Listener {
    void written(String transactionalId, String topic);
  }

  /** Kafka calls this for each producer. */
  public FencingInterceptor() {}

  @Override
  public void configure(Map<String, ?> config) {
    transactionalId = Optional.ofNullable(config.get("transactional.id")).map(Object::toString);
  }

  @Override
  public ProducerRecord<Object, Object> onSend(ProducerRecord<Object, Object> record) {
    return record;
  }

  @Override
  public void onAcknowledgement(@Nullable RecordMetadata record, @Nullable Exception failure) {
    if (record != null && failure == null) {
      transactionalId.ifPresent(
          id -> LISTENERS.forEach(listener -> listener.written(id, record.topic())));
    }
  }

  @Override
  public void close() {}
}
