package dev.eoslint.proofs.cloudstream.wrong;

import java.util.function.Function;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.context.annotation.Bean;

/**
 * Assigns tickets and journals each attempt. Its settings are in blocks that the binder ignores.
 */
@SpringBootApplication
public class TicketApplication {

  @Bean
  Function<String, String> assign(StreamBridge bridge) {
    return ticket -> {
      bridge.send("journal", ticket);
      if (ticket.startsWith("broken")) {
        throw new IllegalStateException("Nobody can take " + ticket);
      }
      return "assigned " + ticket;
    };
  }
}
