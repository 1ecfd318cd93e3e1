package com.example.loyalty;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Service
@RequiredArgsConstructor
public class IdempotencyService {
  private final HandledEventRepository handled;

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public boolean claim(String eventId) {
    if (handled.existsById(eventId)) {
      return false;
    }
    handled.saveAndFlush(new HandledEvent(eventId, Instant.now()));
    return true;
  }
}
