package com.example.ferry;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
class NoticeRelay {
  private final Notices notices;
  private final KafkaTemplate<String, String> kafka;

  NoticeRelay(Notices notices, KafkaTemplate<String, String> kafka) {
    this.notices = notices;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 1000)
  void relay() {
    List<Notice> due = notices.findAll();
    var sends = due.stream().map(notice -> kafka.send("notices", notice.getText())).toList();
    CompletableFuture.anyOf(sends.toArray(new CompletableFuture[0])).join();
    notices.deleteAll(due);
  }
}
