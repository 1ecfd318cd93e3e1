package com.acme;

import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The binding is not sync, so the request succeeds while the ticket is only buffered. */
@RestController
class Tickets {
  private final StreamBridge bridge;

  Tickets(StreamBridge bridge) {
    this.bridge = bridge;
  }

  @PostMapping("/tickets")
  void open(@RequestBody String ticket) {
    bridge.send("tickets", ticket); // expect: unchecked-send
  }
}
