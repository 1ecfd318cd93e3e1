package com.shelfwise;

import org.springframework.web.client.RestTemplate;

public class Payments {
  public void charge(String order) {
    new RestTemplate().postForObject("https://bank.example/charges", order, String.class);
  }
}
