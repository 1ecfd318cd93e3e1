package com.example.gates;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.reactive.messaging.kafka.Record;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@ApplicationScoped
public class GateConsumer {
  private static final Logger LOG = LoggerFactory.getLogger(GateConsumer.class);

  @Inject FlightBoard board;

  @Incoming("gates")
  public Uni<Void> onGate(Record<String, String> change) {
    return Uni.createFrom().item(change)
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .invoke(c -> board.assign(c.key(), c.value()))
        .onFailure().invoke(failure -> LOG.error("Gate of {} not stored", change.key(), failure))
        .replaceWithVoid();
  }
}
