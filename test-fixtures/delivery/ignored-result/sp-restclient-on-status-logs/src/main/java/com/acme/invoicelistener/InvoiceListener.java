package com.acme.invoicelistener;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.http.HttpStatusCode;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

@Slf4j
@Component
@RequiredArgsConstructor
public class InvoiceListener {
  private final RestClient erp;

  @KafkaListener(topics = "invoices")
  public void onInvoice(Invoice invoice) {
    erp.post()
        .uri("/bookings")
        .header("Idempotency-Key", invoice.eventId())
        .body(invoice)
        .retrieve()
        .onStatus(HttpStatusCode::is5xxServerError, (request, response) -> log.error("ERP answered {}", response.getStatusCode()))
        .toBodilessEntity();
  }
}
