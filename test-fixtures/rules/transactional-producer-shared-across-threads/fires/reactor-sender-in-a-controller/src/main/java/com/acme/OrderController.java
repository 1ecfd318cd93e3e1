package com.acme;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderRecord;

@RestController
class OrderController {

  private final KafkaSender<String, String> sender;

  OrderController(KafkaSender<String, String> sender) {
    this.sender = sender;
  }

  @PostMapping("/orders")
  Mono<Void> place(@RequestBody String order) {
    Mono<SenderRecord<String, String, String>> record =
        Mono.just(SenderRecord.create(new ProducerRecord<>("orders", order), order));
    // expect: transactional-producer-shared-across-threads (error)
    return sender.sendTransactionally(Mono.just(record)).then();
  }
}
