package example.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Returns {
  @Autowired JdbcTemplate jdbc;
  @Autowired KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "returns")
  @Transactional
  public void onReturn(ConsumerRecord<String, String> loan) throws IOException {
    String id = loan.topic() + "-" + loan.partition() + "-" + loan.offset();
    if (jdbc.queryForObject("SELECT COUNT(*) FROM seen WHERE id = ?", Integer.class, id) == 0) {
      // expect: external-effect-without-idempotency-key
      jdbc.update("UPDATE members SET returns = returns + 1 WHERE id = ?", loan.key());
      int rate = Integer.parseInt(Files.readString(Path.of("rate")));
      jdbc.update("UPDATE members SET fines = fines + ? WHERE id = ?", rate, loan.key());
      jdbc.update("INSERT INTO seen (id) VALUES (?)", id);
    }
    kafka.send("loans-closed", loan.key(), loan.value());
  }
}
