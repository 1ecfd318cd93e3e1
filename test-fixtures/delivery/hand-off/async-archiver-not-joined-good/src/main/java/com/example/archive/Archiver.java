package com.example.archive;

import java.util.concurrent.CompletableFuture;
import lombok.RequiredArgsConstructor;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;

@Service
@RequiredArgsConstructor
public class Archiver {
  private final MongoTemplate mongo;

  @Async
  public CompletableFuture<String> archive(InvoiceIssued invoice) {
    mongo.save(new ArchivedInvoice(invoice.number(), invoice.customerId(), invoice.xml()));
    return CompletableFuture.completedFuture(invoice.number());
  }
}
