package com.example.tolls;

import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import org.eclipse.microprofile.reactive.messaging.Message;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.eclipse.microprofile.reactive.messaging.Channel;

@Path("/passages")
public class Gate {
  @Inject @Channel("passages") KafkaTransactions<String> passages;

  @POST
  @org.eclipse.microprofile.faulttolerance.Bulkhead(1)
  public Uni<Void> pass(String plate) {
    return passages.withTransaction(emitter -> {
      emitter.send(Message.of(plate).addMetadata(OutgoingKafkaRecordMetadata.builder().withTopic("passages").build()));
      return Uni.createFrom().voidItem();
    });
  }
}
