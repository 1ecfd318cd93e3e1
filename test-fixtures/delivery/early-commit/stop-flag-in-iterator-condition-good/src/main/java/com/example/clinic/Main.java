package com.example.clinic;

import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

public class Main {
  public static void launch(DataSource dataSource) {
    SlotProjector projector = new SlotProjector(new JdbcTemplate(dataSource));
    Thread thread = new Thread(projector, "slot-projector");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      projector.stop();
      try {
        thread.join(20_000);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }));
    thread.start();
  }
}
