package com.harbour.canteen;

import lombok.RequiredArgsConstructor;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class MealListener {

  private final JdbcTemplate jdbc;

  @KafkaListener(topics = "meals", groupId = "canteen")
  @Transactional
  public void onMeal(Meal meal) {
    try {
      jdbc.update("INSERT INTO seen_meal (id) VALUES (?)", meal.id());
    } catch (DuplicateKeyException seen) {
      return;
    }
    jdbc.update("UPDATE badge SET cents = cents - ? WHERE id = ?", meal.cents(), meal.badge());
  }

  public record Meal(String id, String badge, long cents) {}
}
