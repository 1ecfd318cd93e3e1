package com.acme.harbor;

import java.util.concurrent.TimeUnit;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Crane {
  private final KafkaTemplate<String, String> template;

  Crane(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  @Transactional
  @KafkaListener(topics = "arrivals", properties = "max.poll.records=100")
  public void unload(String ship) throws InterruptedException {
    template.send("unloaded", ship);
    coolDown();
  }

  private void coolDown() throws InterruptedException {
    TimeUnit.SECONDS.sleep(4); // expect: poll-interval-shorter-than-transaction
  }
}
