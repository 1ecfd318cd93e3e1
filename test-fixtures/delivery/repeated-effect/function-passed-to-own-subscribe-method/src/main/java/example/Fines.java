package example;

import org.springframework.web.client.RestTemplate;

public class Fines {
  private final RestTemplate court = new RestTemplate();

  public void start(Topics topics) {
    topics.subscribe(
        "fines", fine -> court.postForEntity("https://court.example/fines", fine, Void.class));
  }
}
