package com.example.catalog;

import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class TitleListener {
  private final TitleImport titles;

  @KafkaListener(topics = "product-titles", batch = "true")
  public void onTitles(List<ConsumerRecord<String, String>> records, Acknowledgment ack) {
    titles.store(records.stream().map(r -> new ProductTitle(r.key(), r.value())).toList());
    ack.acknowledge();
    log.info("Imported {} titles", records.size());
  }
}
