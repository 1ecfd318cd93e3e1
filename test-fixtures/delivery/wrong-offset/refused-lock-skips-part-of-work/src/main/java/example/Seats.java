package example;

import java.util.concurrent.TimeUnit;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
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
  public void onSold(String seat) throws InterruptedException {
    jdbc.update("UPDATE holds SET open = false WHERE seat = ?", seat);
    RLock lock = redisson.getLock("seat:" + seat);
    if (!take(lock)) {
      return;
    }
    try {
      jdbc.update("UPDATE seats SET sold = true WHERE id = ?", seat);
    } finally {
      lock.unlock();
    }
  }

  private boolean take(RLock lock) throws InterruptedException {
    return lock.tryLock(2, 30, TimeUnit.SECONDS);
  }
}
