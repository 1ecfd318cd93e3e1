package dev.eoslint.proofs.cloudstream.wrong;

import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.stereotype.Component;

/** Takes new tickets. */
@Component
public class Reception {
  private final StreamBridge bridge;

  Reception(StreamBridge bridge) {
    this.bridge = bridge;
  }

  /** Returns normally only if the ticket counts as stored. */
  public void open(String ticket) {
    if (!bridge.send("intake", ticket)) {
      throw new IllegalStateException("The ticket was not stored");
    }
  }
}
