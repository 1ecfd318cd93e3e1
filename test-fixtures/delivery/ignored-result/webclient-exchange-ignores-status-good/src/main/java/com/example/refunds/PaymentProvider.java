package com.example.refunds;

import java.util.Map;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

@Component
class PaymentProvider {
  private final WebClient web;

  PaymentProvider(WebClient.Builder builder) {
    this.web = builder.baseUrl("https://psp.example.com").build();
  }

  Mono<Integer> refund(RefundApproved refund) {
    return web.post()
        .uri("/payments/{id}/refunds", refund.paymentId())
        .header("Idempotency-Key", refund.refundId())
        .bodyValue(Map.of("cents", refund.cents()))
        .exchangeToMono(response -> {
          if (!response.statusCode().is2xxSuccessful()) {
            return response.createError();
          }
          return Mono.just(response.statusCode().value());
        });
  }
}
