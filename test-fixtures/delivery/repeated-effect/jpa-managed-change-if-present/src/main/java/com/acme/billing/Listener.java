package com.acme.billing;

import com.acme.model.ProcessedEvent;
import com.acme.model.ProcessedEventRepository;
import com.acme.model.WalletRepository;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
public class Listener {
  private final TransactionTemplate transactions;
  private final ProcessedEventRepository processedEventRepository;
  private final WalletRepository walletRepository;

  public Listener(TransactionTemplate transactions, ProcessedEventRepository processedEventRepository, WalletRepository walletRepository) {
    this.transactions = transactions;
    this.processedEventRepository = processedEventRepository;
    this.walletRepository = walletRepository;
  }

  @KafkaListener(topics = "payments")
  public void on(Payment payment) {
    transactions.executeWithoutResult(status -> {
      if (processedEventRepository.existsById(payment.id())) {
        return;
      }
      processedEventRepository.save(new ProcessedEvent(payment.id()));
      handle(payment);
    });
  }

  private void handle(Payment payment) {
    walletRepository.findById(payment.id()).ifPresent(wallet -> {
      wallet.setBalance(wallet.getBalance() + payment.amount());
    });
  }
}
