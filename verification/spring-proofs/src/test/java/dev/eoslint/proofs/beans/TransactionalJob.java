package dev.eoslint.proofs.beans;

import java.util.concurrent.TimeUnit;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class TransactionalJob implements Runnable {
  private final KafkaTemplate<String, String> kafka;

  TransactionalJob(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Transactional
  @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.DAYS)
  @Override
  public void run() {
    kafka.sendDefault("good");
  }
}
