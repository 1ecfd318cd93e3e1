package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.drills.Drill;
import dev.eoslint.drills.DrillResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.annotation.KafkaListener;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class ShippingDrillTest {
  // The database outlives each start of the application.
  private static final JdbcTemplate DATABASE =
      new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:shipping;DB_CLOSE_DELAY=-1"));

  @ImportAutoConfiguration(KafkaAutoConfiguration.class)
  static class Shipping {
    @KafkaListener(groupId = "shipping", topics = "paid-orders")
    void ship(String order) {
      DATABASE.update("MERGE INTO parcels KEY (order_id) VALUES (?)", order);
    }
  }

  @Test
  void redeliveredOrderIsShippedOnce(Broker kafka) {
    String broker = kafka.bootstrapServers();
    kafka.createTopic("paid-orders");
    DATABASE.execute("CREATE TABLE parcels (order_id VARCHAR)");
    String setting = "--spring.kafka.bootstrap-servers=" + broker;

    DrillResult result =
        Drill.on(broker)
            .group("shipping")
            .topic("paid-orders")
            .application(() -> SpringApplication.run(Shipping.class, setting))
            .record("alice", "order-1")
            .redeliver();

    assertThat(DATABASE.queryForList("SELECT order_id FROM parcels", String.class))
        .containsExactly("order-1");
    assertThat(result.caveats()).isEmpty();
  }
}
