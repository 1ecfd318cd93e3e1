package example.depot;

import java.util.concurrent.TimeUnit;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  private final KafkaTemplate<String, String> kafka;
  private final StringRedisTemplate redis;

  public ParcelListener(KafkaTemplate<String, String> kafka, StringRedisTemplate redis) {
    this.kafka = kafka;
    this.redis = redis;
  }

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    redis.restore(parcel, new byte[0], 1, TimeUnit.DAYS);
    kafka.send("labels", parcel);
  }
}
