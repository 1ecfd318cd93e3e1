package com.acme;

import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;

@Controller("/invoices")
class InvoiceController {

  private final InvoiceClient invoices;

  InvoiceController(InvoiceClient invoices) {
    this.invoices = invoices;
  }

  @Post("/{id}")
  void submit(String id, @Body String invoice) {
    invoices.send(id, invoice); // expect: transactional-producer-shared-across-threads (error)
  }
}
