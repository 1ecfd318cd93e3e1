package com.example.baggage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class BagRouter {
  private static final Logger log = LoggerFactory.getLogger(BagRouter.class);
  private final Map<TopicPartition, OffsetAndMetadata> pending = new HashMap<>();
  private final KafkaConsumer<String, String> scans = Kafka.consumer();
  private final KafkaProducer<String, String> routes = Kafka.producer();
  private final DataSource flights;

  public BagRouter(DataSource flights) {
    this.flights = flights;
  }

  public void route() throws InterruptedException {
    routes.initTransactions();
    scans.subscribe(List.of("bag-scans"));
    try {
      while (true) {
        ConsumerRecords<String, String> bags = scans.poll(Duration.ofMillis(250));
        if (bags.count() == 0) {
          continue;
        }
        try {
          routes.beginTransaction();
          for (ConsumerRecord<String, String> bag : bags) {
            routes.send(new ProducerRecord<>("bag-routes", bag.key(), beltFor(bag.value())));
            pending.put(new TopicPartition(bag.topic(), bag.partition()), new OffsetAndMetadata(bag.offset() + 1));
          }
          routes.sendOffsetsToTransaction(pending, scans.groupMetadata());
          routes.commitTransaction();
          pending.clear();
        } catch (SQLException e) {
          log.warn("The flight table is not available", e);
          routes.abortTransaction();
          bags.partitions().forEach(p -> scans.seek(p, bags.records(p).get(0).offset()));
          Thread.sleep(1000);
        }
      }
    } finally {
      routes.close();
      scans.close();
    }
  }

  private String beltFor(String flight) throws SQLException {
    try (Connection c = flights.getConnection();
        PreparedStatement s = c.prepareStatement("SELECT belt FROM flights WHERE number = ?")) {
      s.setString(1, flight);
      ResultSet rs = s.executeQuery();
      return rs.next() ? rs.getString("belt") : "manual";
    }
  }
}
