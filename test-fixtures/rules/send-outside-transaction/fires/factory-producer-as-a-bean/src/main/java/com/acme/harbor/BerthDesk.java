package com.acme.harbor;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BerthDesk {
  private final BerthLog log;

  BerthDesk(BerthLog log) {
    this.log = log;
  }

  @PostMapping("/berths")
  public void assign(String ship) {
    log.note(ship);
  }
}
