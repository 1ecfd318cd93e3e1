package example;

import java.util.concurrent.TimeUnit;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;

@Component
public class Seats {
  private final RedissonClient redisson;
  private final JdbcTemplate jdbc;

  public Seats(RedissonClient redisson, JdbcTemplate jdbc) {
    this.redisson = redisson;
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "sold-seats", groupId = "seats")
  public void onSold(String seat, Acknowledgment ack) throws InterruptedException {
    RLock lock = redisson.getLock("seat:" + seat);
    if (!take(lock)) {
      return;
    }
    try {
      jdbc.update("UPDATE seats SET sold = true WHERE id = ?", seat);
      ack.acknowledge();
    } finally {
      lock.unlock();
    }
  }

  private boolean take(RLock lock) throws InterruptedException {
    return lock.tryLock(2, 30, TimeUnit.SECONDS);
  }
}
