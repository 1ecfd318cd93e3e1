package com.acme.geocoding;

import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

@Slf4j
@Configuration
@RequiredArgsConstructor
public class Geocoding {
  private final RestClient geocoder;

  @Bean
  public Function<String, String> locate() {
    return address -> {
      try {
        return geocoder.get().uri("/positions?q={address}", address).retrieve().body(String.class);
      } catch (RestClientException e) {
        log.warn("No position for {}", address, e);
        return null;
      }
    };
  }
}
