package com.example.payouts;

import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Header;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.client.annotation.Client;

@Client("https://bank.example.com")
public interface BankClient {
  @Post("/transfers")
  void transfer(@Header("Idempotency-Key") String key, @Body BankTransfer transfer);
}
