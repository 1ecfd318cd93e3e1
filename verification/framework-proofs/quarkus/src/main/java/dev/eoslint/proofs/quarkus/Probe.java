package dev.eoslint.proofs.quarkus;

import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.KafkaClientService;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Channel;

/** Prints what the clients are created with, and what an overlapping transaction does. */
@ApplicationScoped
class Probe {
  private final KafkaClientService clients;
  private final KafkaTransactions<String> transactions;

  Probe(KafkaClientService clients, @Channel("probe") KafkaTransactions<String> transactions) {
    this.clients = clients;
    this.transactions = transactions;
  }

  void started(@Observes StartupEvent event) {
    for (String channel : clients.getProducerChannels()) {
      print(channel, clients.getProducer(channel).configuration());
    }
    for (String channel : clients.getConsumerChannels()) {
      print(channel, clients.getConsumer(channel).configuration());
    }
    transactions
        .withTransaction(emitter -> Uni.createFrom().nothing())
        .subscribe()
        .with(item -> {});
    try {
      transactions
          .withTransaction(emitter -> Uni.createFrom().voidItem())
          .subscribe()
          .with(item -> {});
      System.out.println("overlap: accepted");
    } catch (IllegalStateException refused) {
      System.out.println("overlap: refused");
    }
  }

  private static void print(String channel, Map<String, ?> settings) {
    settings.forEach((key, value) -> System.out.println(channel + " " + key + "=" + value));
  }
}
