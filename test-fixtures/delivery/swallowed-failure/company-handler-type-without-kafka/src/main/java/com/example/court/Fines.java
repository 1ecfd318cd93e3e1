package com.example.court;

import com.example.commons.topic.MessageHandler;
import org.springframework.web.client.RestTemplate;

public class Fines implements MessageHandler {
  private final RestTemplate court = new RestTemplate();

  @Override
  public void onMessage(String fine) {
    try {
      court.put("https://court.example/fines", fine);
    } catch (Exception e) {
      e.printStackTrace();
    }
  }
}
