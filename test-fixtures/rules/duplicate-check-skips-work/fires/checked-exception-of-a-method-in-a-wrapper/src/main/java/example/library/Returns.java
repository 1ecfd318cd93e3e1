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
    // expect: duplicate-check-skips-work
    if (jdbc.update("INSERT INTO seen (id) VALUES (?) ON CONFLICT DO NOTHING", id) > 0) {
      timed(() -> fine(loan.key()));
    }
    kafka.send("loans-closed", loan.key(), loan.value());
  }

  private void fine(String member) throws IOException {
    int rate = Integer.parseInt(Files.readString(Path.of("rate")));
    jdbc.update("UPDATE members SET fines = fines + ? WHERE id = ?", rate, member);
  }

  private static void timed(Step step) throws IOException {
    long start = System.nanoTime();
    step.take();
    System.out.println(System.nanoTime() - start);
  }

  interface Step {
    void take() throws IOException;
  }
}
