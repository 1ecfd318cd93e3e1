package com.acme.billing;

import com.acme.model.WalletRepository;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.stereotype.Service;

@Service
public class PaymentService {
  private final WalletRepository walletRepository;

  public PaymentService(WalletRepository walletRepository) {
    this.walletRepository = walletRepository;
  }

  public void handle(ConsumerRecord<String, String> record) {
    walletRepository.add(record.key(), Long.parseLong(record.value()));
  }
}
