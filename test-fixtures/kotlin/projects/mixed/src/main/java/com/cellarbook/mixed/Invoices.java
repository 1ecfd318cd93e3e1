package com.cellarbook.mixed;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

/** Java that only a Kotlin listener calls. */
@Service
public class Invoices {
  private final KafkaTemplate<String, String> kafka;

  public Invoices(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public void request(String delivery) {
    kafka.send("invoices-requested", delivery); // expect: unchecked-send
  }
}
