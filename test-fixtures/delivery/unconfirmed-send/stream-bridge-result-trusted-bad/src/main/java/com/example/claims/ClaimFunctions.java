package com.example.claims;

import java.util.function.Consumer;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.MessageBuilder;

@Configuration
public class ClaimFunctions {
  @Bean
  public Consumer<Claim> triage(StreamBridge bridge) {
    return claim -> {
      Message<Claim> review = MessageBuilder.withPayload(claim)
          .setHeader(KafkaHeaders.KEY, claim.claimId())
          .setHeader("priority", claim.cents() > 500_000 ? "high" : "normal")
          .build();
      if (!bridge.send("reviews-out-0", review)) {
        throw new IllegalStateException("Claim " + claim.claimId() + " was not sent");
      }
    };
  }
}
