package com.acme.harbor;

import org.example.units.UnitOfWork;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BerthDesk {
  private final BerthLog log;
  private final UnitOfWork work;

  BerthDesk(BerthLog log, UnitOfWork work) {
    this.log = log;
    this.work = work;
  }

  @PostMapping("/berths")
  public void assign(String ship) {
    work.start();
    log.note(ship);
    work.finish();
  }
}
