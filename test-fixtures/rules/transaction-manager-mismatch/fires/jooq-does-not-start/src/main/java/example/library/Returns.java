package example.library;

import org.jooq.DSLContext;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Returns {
  @Autowired DSLContext sql;

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    sql.execute("DELETE FROM loans WHERE id = ?", id);
  }
}
