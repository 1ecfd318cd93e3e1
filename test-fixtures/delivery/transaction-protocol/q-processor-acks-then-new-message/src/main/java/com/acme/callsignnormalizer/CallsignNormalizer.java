package com.acme.callsignnormalizer;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

@ApplicationScoped
public class CallsignNormalizer {
  @Incoming("raw-callsigns")
  @Outgoing("callsigns")
  public Message<String> normalize(Message<String> in) {
    String callsign = in.getPayload().strip().toUpperCase();
    in.ack();
    return Message.of(callsign);
  }
}
