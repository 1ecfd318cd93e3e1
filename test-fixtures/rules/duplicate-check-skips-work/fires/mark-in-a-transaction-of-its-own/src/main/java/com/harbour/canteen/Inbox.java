package com.harbour.canteen;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class Inbox {

  private final JdbcTemplate jdbc;

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public boolean isNew(String id) {
    // expect: duplicate-check-skips-work
    return jdbc.update("INSERT INTO seen_meal (id) VALUES (?) ON CONFLICT DO NOTHING", id) > 0;
  }
}
