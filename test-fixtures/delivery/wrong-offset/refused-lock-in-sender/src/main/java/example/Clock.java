package example;

import org.redisson.api.RedissonClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Clock {
  private final RedissonClient redisson;
  private final KafkaTemplate<String, String> kafka;

  public Clock(RedissonClient redisson, KafkaTemplate<String, String> kafka) {
    this.redisson = redisson;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 60_000)
  public void tick() {
    if (redisson.getLock("clock").tryLock()) {
      kafka.send("ticks", "minute").join();
    }
  }
}
