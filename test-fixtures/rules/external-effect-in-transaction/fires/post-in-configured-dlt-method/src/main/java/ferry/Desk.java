package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
class Desk {
  @Autowired RestTemplate rest;

  public void failed(String booking) {
    // expect: external-effect-in-transaction
    rest.postForLocation("https://desk.example/cases", booking);
  }
}
