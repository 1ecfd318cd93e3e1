package com.acme;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import java.util.UUID;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

@Component
@RequiredArgsConstructor
class OrderListener {
  private final KafkaTemplate<String, String> kafka;
  private final S3Client store;
  private final ElasticsearchClient search;

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    String name = "orders/" + order.topic() + "-" + order.partition() + "-" + order.offset();
    store.putObject(it -> it.bucket("shop").key(name), RequestBody.fromString(order.value()));
    search.index(it -> it.index("orders").id(name).document(order.value()));
    kafka.send("receipts", order.key());
  }
}
