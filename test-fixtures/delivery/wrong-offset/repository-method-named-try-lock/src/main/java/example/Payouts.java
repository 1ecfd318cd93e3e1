package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Payouts {
  @Autowired Jobs jobs;
  @Autowired JdbcTemplate jdbc;

  @Transactional
  @KafkaListener(topics = "jobs", groupId = "payouts")
  public void on(String job) {
    if (jobs.tryLock(job) == 0) {
      return;
    }
    jdbc.update("UPDATE payouts SET runs = runs + 1 WHERE job = ?", job);
  }
}
