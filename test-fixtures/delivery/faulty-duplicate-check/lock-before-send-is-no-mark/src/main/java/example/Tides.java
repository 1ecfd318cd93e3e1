package example;

import java.time.Duration;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Tides {
  private final StringRedisTemplate redis;
  private final KafkaTemplate<String, String> kafka;

  Tides(StringRedisTemplate redis, KafkaTemplate<String, String> kafka) {
    this.redis = redis;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 60_000)
  void announce() throws Exception {
    Boolean elected = redis.opsForValue().setIfAbsent("tides", "busy", Duration.ofSeconds(30));
    if (Boolean.FALSE.equals(elected)) {
      return;
    }
    kafka.send("tides", "rising").get();
  }
}
