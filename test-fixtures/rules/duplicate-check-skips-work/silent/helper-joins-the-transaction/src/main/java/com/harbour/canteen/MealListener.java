package com.harbour.canteen;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class MealListener {

  private final JdbcTemplate jdbc;
  private final Inbox inbox;

  @KafkaListener(topics = "meals", groupId = "canteen")
  @Transactional
  public void onMeal(Meal meal) {
    if (inbox.isNew(meal.id())) {
      jdbc.update("UPDATE badge SET cents = cents - ? WHERE id = ?", meal.cents(), meal.badge());
    }
  }

  public record Meal(String id, String badge, long cents) {}
}
