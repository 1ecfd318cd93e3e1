package com.harbour.ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class TripListener {

  private final KafkaTemplate<String, String> kafka;
  private final StringRedisTemplate redis;

  @KafkaListener(topics = "trips", groupId = "ferry")
  public void onTrip(Trip trip) {
    if (!Boolean.TRUE.equals(redis.opsForValue().setIfAbsent("trip:" + trip.id(), "1"))) {
      return;
    }
    kafka.send("tickets", trip.id(), trip.rider()).join(); // expect: duplicate-check-skips-send
  }

  public record Trip(String id, String rider, long cents) {}
}
