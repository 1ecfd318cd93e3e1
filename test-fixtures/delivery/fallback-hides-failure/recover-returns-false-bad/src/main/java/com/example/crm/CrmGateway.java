package com.example.crm;

import java.time.Duration;
import lombok.extern.slf4j.Slf4j;
import org.springframework.boot.web.client.RestTemplateBuilder;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.Recover;
import org.springframework.retry.annotation.Retryable;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestTemplate;

@Slf4j
@Service
public class CrmGateway {
  private final RestTemplate rest;

  CrmGateway(RestTemplateBuilder builder) {
    this.rest = builder.rootUri("https://crm.example.com").readTimeout(Duration.ofSeconds(5)).build();
  }

  @Retryable(retryFor = RestClientException.class, maxAttempts = 4, backoff = @Backoff(delay = 250, multiplier = 2))
  public boolean push(Lead lead) {
    rest.put("/leads/{id}", lead, lead.leadId());
    return true;
  }

  @Recover
  public boolean unreachable(RestClientException failure, Lead lead) {
    log.error("CRM is unreachable", failure);
    return false;
  }
}
