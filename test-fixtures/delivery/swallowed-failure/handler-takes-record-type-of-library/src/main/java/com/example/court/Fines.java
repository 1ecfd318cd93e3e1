package com.example.court;

import com.vendor.kafka.KafkaEvent;
import org.springframework.web.client.RestTemplate;

public class Fines {
  private final RestTemplate court = new RestTemplate();

  public void process(KafkaEvent<String, String> fine) {
    try {
      court.put("https://court.example/fines", fine.value());
    } catch (Exception e) {
      e.printStackTrace();
    }
  }
}
