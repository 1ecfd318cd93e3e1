package com.harbour.canteen;

import lombok.RequiredArgsConstructor;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

@Component
@RequiredArgsConstructor
public class MealListener {

  private final StringRedisTemplate redis;
  private final RestClient kitchen;

  @KafkaListener(topics = "meals", groupId = "canteen")
  public void onMeal(Meal meal) {
    // expect: duplicate-check-skips-work
    if (!Boolean.TRUE.equals(redis.opsForValue().setIfAbsent("meal:" + meal.id(), "1"))) {
      return;
    }
    kitchen
        .post()
        .uri("/orders")
        .header("Idempotency-Key", meal.id())
        .body(meal)
        .retrieve()
        .toBodilessEntity();
  }

  public record Meal(String id, String badge, long cents) {}
}
