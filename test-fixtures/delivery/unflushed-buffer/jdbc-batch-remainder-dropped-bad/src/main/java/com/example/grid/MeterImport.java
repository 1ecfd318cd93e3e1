package com.example.grid;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

public class MeterImport {
  private final IntervalDao dao;

  public MeterImport(DataSource db) {
    this.dao = new IntervalDao(db);
  }

  public void run() throws SQLException {
    try (var consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("meter-intervals"));
      while (true) {
        var intervals = consumer.poll(Duration.ofSeconds(5));
        if (!intervals.isEmpty()) {
          dao.saveAll(intervals);
          consumer.commitSync();
        }
      }
    }
  }
}
