package com.acme.lockers;

import java.util.List;
import java.util.Optional;
import org.aspectj.lang.annotation.AfterReturning;
import org.aspectj.lang.annotation.Aspect;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Aspect
@Component
class Billing {
  private static final String FREED = "execution(* com.acme.lockers.Lockers.free(..)) && args(locker)";

  private final Optional<RestTemplate> billing;
  private final List<RestTemplate> partners;

  Billing(Optional<RestTemplate> billing, List<RestTemplate> partners) {
    this.billing = billing;
    this.partners = partners;
  }

  @AfterReturning(FREED)
  public void bill(String locker) { // expect: not-checked (error)
    billing.ifPresent((RestTemplate client) -> client.postForObject("https://billing.example/charges", locker, String.class));
  }

  @AfterReturning(FREED)
  public void tellPartner(String locker) { // expect: not-checked (error)
    RestTemplate client = partners.iterator().next();
    client.postForObject("https://partner.example/lockers", locker, String.class);
  }

  @AfterReturning(FREED)
  public void tellAll(String locker) { // expect: not-checked (error)
    for (RestTemplate client : List.copyOf(partners)) {
      client.postForObject("https://partner.example/news", locker, String.class);
    }
  }
}
