package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;
  private final Loans loans;

  Returns(KafkaTemplate<String, String> kafka, Loans loans) {
    this.kafka = kafka;
    this.loans = loans;
  }

  @Transactional
  @Scheduled(fixedDelay = 500)
  public void relay() {
    loans
        .findTop50ByClosedFalse()
        .forEach(
            loan -> {
              // expect: unchecked-send
              kafka.send("loans-closed", loan.getId());
              loan.close();
            });
  }
}
