package com.example.contacts;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class SeenEvents {
  private static final String PREFIX = "contacts:seen:";
  private final StringRedisTemplate redis;

  public boolean has(String eventId) {
    return Boolean.TRUE.equals(redis.hasKey(PREFIX + eventId));
  }

  public void remember(String eventId) {
    redis.opsForValue().set(PREFIX + eventId, "1", Duration.ofDays(14));
  }
}
