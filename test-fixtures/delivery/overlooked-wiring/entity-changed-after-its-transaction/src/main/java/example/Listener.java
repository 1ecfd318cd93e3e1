package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
public class Listener {
  private final WalletRepository walletRepository;
  private final TransactionTemplate transactions;

  public Listener(WalletRepository walletRepository, TransactionTemplate transactions) {
    this.walletRepository = walletRepository;
    this.transactions = transactions;
  }

  @KafkaListener(topics = "payments", groupId = "billing")
  public void on(Payment payment) {
    Wallet wallet = transactions.execute(status -> walletRepository.findById(payment.id()).orElseThrow());
    wallet.setBalance(payment.amount());
  }
}
