package dev.eoslint.proofs;

import dev.eoslint.drills.Drill;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Gives a test the broker, with topics of three partitions that earlier drills have used. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
abstract class DrillFixture {
  String broker;
  Admin admin;
  Payments payments;

  @BeforeEach
  void connect(Broker shared) throws IOException {
    broker = shared.bootstrapServers();
    admin = Admin.create(Map.of("bootstrap.servers", broker));
    payments = new Payments();
    if (!Results.of(admin.listTopics().names()).contains("orders")) {
      Results.of(
          admin
              .createTopics(
                  Stream.of("orders", "invoices")
                      .map(name -> new NewTopic(name, 3, (short) 1))
                      .toList())
              .all());
    } else {
      // A drill that fails on purpose leaves unread records.
      Map<TopicPartition, RecordsToDelete> all =
          IntStream.range(0, 3)
              .mapToObj(each -> new TopicPartition("orders", each))
              .collect(Collectors.toMap(each -> each, _ -> RecordsToDelete.beforeOffset(-1)));
      Results.of(admin.deleteRecords(all).all());
    }
  }

  @AfterEach
  void disconnect() {
    payments.close();
    admin.close();
  }

  Billing correct(Billing.Framework framework, boolean transactional) {
    return new Billing(framework, Billing.Mistake.NONE, transactional, broker, payments.url());
  }

  Drill drill() {
    return Drill.on(broker).group("billing").topic("orders").record("alice", "order-1");
  }

  /** Returns all proofs, as many times as {@code -Ddrills.rounds} says. */
  static Stream<Proof> proofs() {
    return Stream.generate(Proof::values)
        .limit(Integer.getInteger("drills.rounds", 1))
        .flatMap(Stream::of);
  }
}
