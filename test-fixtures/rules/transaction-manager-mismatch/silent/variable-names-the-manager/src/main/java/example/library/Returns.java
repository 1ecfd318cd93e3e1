package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Component
class Returns {
  @Autowired PlatformTransactionManager transactionManager;
  @Autowired Loans loans;

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    new TransactionTemplate(transactionManager).executeWithoutResult(status -> loans.deleteById(id));
  }
}
