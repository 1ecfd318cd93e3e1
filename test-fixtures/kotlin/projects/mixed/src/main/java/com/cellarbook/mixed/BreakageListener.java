package com.cellarbook.mixed;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/** A Java listener whose work is in Kotlin. */
@Component
public class BreakageListener {
  private final Stock stock;

  public BreakageListener(Stock stock) {
    this.stock = stock;
  }

  @KafkaListener(topics = "bottles-broken", groupId = "breakage")
  public void onBreakage(String wine) {
    stock.removeBottle(wine);
  }
}
