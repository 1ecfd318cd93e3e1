package com.harbour.canteen;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

@Component
@RequiredArgsConstructor
public class MealListener {

  private final RestClient kitchen;

  @KafkaListener(topics = "meals", groupId = "canteen")
  public void onMeal(Meal meal) {
    for (String dish : meal.dishes()) {
      // expect: duplicate-check-skips-work
      kitchen
          .post()
          .uri("/orders")
          .header("Idempotency-Key", meal.id())
          .body(dish)
          .retrieve()
          .toBodilessEntity();
    }
  }

  public record Meal(String id, String badge, long cents, List<String> dishes) {}
}
