package com.acme.bookingcontroller;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@Slf4j
@RestController
@RequiredArgsConstructor
public class BookingController {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  @PostMapping("/bookings/{id}/cancellation")
  public ResponseEntity<Void> cancel(@PathVariable String id) throws InterruptedException {
    jdbc.update("UPDATE bookings SET status = 'CANCELLED' WHERE id = ?", id);
    try {
      kafka.send("cancelled-bookings", id, id).get(5, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      log.error("Cancellation of {} was not published", id, e);
    }
    return ResponseEntity.noContent().build();
  }
}
