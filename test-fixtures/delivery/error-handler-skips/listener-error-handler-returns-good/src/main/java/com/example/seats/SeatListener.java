package com.example.seats;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class SeatListener {
  private final JdbcClient db;

  @KafkaListener(topics = "seat-assignments", errorHandler = "alertingErrorHandler")
  public void onSeat(SeatAssigned event) {
    db.sql("INSERT INTO seats (ticket_id, seat) VALUES (?, ?) ON CONFLICT (ticket_id) DO UPDATE SET seat = EXCLUDED.seat")
        .params(event.ticketId(), event.seat())
        .update();
  }
}
