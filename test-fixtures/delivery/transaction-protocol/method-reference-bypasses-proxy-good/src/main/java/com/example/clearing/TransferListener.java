package com.example.clearing;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class TransferListener {
  private final Clearing clearing;

  @KafkaListener(topics = "transfers")
  public void onTransfer(Transfer transfer) {
    clearing.accept(transfer);
  }
}
