package com.example.archive;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.sql.DataSource;

public class ScanArchiver {
  private final DataSource db;

  public ScanArchiver(DataSource db) {
    this.db = db;
  }

  public void archive() throws Exception {
    ExecutorService workers = Executors.newFixedThreadPool(8);
    try (var consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("scanned-pages"));
      while (!Thread.currentThread().isInterrupted()) {
        List<Callable<Integer>> tasks = new ArrayList<>();
        for (var page : consumer.poll(Duration.ofMillis(500))) {
          tasks.add(() -> insert(page.key(), page.value()));
        }
        workers.invokeAll(tasks);
        consumer.commitSync();
      }
    } finally {
      workers.shutdown();
    }
  }

  private int insert(String pageId, String text) throws SQLException {
    try (Connection c = db.getConnection();
        PreparedStatement s = c.prepareStatement("INSERT INTO pages (id, text) VALUES (?, ?) ON CONFLICT (id) DO NOTHING")) {
      s.setString(1, pageId);
      s.setString(2, text);
      return s.executeUpdate();
    }
  }
}
