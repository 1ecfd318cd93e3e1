package com.example.wallets;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.springframework.stereotype.Component;

@Component
class ExchangeRates {
  private final HttpClient http = HttpClient.newHttpClient();

  BigDecimal toEuro(String currency) throws RateUnavailableException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("https://rates.example.com/eur/" + currency)).timeout(Duration.ofSeconds(3)).GET().build();
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new RateUnavailableException("Status " + response.statusCode(), null);
      }
      return new BigDecimal(response.body());
    } catch (IOException e) {
      throw new RateUnavailableException(currency, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RateUnavailableException(currency, e);
    }
  }
}
