package com.acme;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The logged result only says that the ticket is buffered, and nothing waits for the broker. */
@RestController
class Tickets {
  private static final Logger log = LoggerFactory.getLogger(Tickets.class);
  private final StreamBridge bridge;

  Tickets(StreamBridge bridge) {
    this.bridge = bridge;
  }

  @PostMapping("/tickets")
  void open(@RequestBody String ticket) {
    boolean accepted = bridge.send("tickets", ticket); // expect: unchecked-send
    log.debug("Ticket accepted for sending: {}", accepted);
  }
}
