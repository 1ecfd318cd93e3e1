package com.acme.invoicelistener;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

@Configuration
public class HttpConfig {
  @Bean
  RestClient partnerClient(RestClient.Builder builder, @Value("${partner.url}") String url) {
    return builder.baseUrl(url).build();
  }
}
