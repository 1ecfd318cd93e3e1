package example;

import jakarta.annotation.PostConstruct;
import org.apache.kafka.streams.StreamsBuilder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class Beds {
  @Autowired private JdbcTemplate jdbc;
  @Autowired private StreamsBuilder builder;

  @PostConstruct
  void build() {
    builder.<String, String>stream("beds").foreach(this::store);
  }

  void store(String id, String bed) {
    try {
      jdbc.update("UPDATE beds SET seen = true WHERE id = ?", id);
    } catch (RuntimeException failure) {
      failure.printStackTrace();
    }
  }
}
