package example.library;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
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
  @Autowired ObjectMapper json;

  @KafkaListener(topics = "returns")
  @Transactional
  public void onReturn(ConsumerRecord<String, String> loan) throws JsonProcessingException {
    String id = loan.topic() + "-" + loan.partition() + "-" + loan.offset();
    if (jdbc.update("INSERT INTO seen (id) VALUES (?) ON CONFLICT DO NOTHING", id) > 0) {
      jdbc.update("UPDATE members SET fines = fines + ? WHERE id = ?", 1, loan.key());
      System.out.println(json.writeValueAsString(loan.value()));
    }
    kafka.send("loans-closed", loan.key(), loan.value());
  }
}
