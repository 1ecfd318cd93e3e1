package dev.eoslint.proofs.beans;

import java.util.concurrent.TimeUnit;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class JobWithoutTransaction implements Runnable {
  private final KafkaTemplate<String, String> kafka;

  JobWithoutTransaction(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.DAYS)
  @Override
  public void run() {
    kafka.sendDefault("good");
  }
}
