package com.example.archive;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class InvoiceListener {
  private final Archiver archiver;

  @KafkaListener(topics = "invoices")
  public void onInvoice(InvoiceIssued invoice) {
    archiver.archive(invoice)
        .thenAccept(number -> log.info("Archived {}", number));
  }
}
