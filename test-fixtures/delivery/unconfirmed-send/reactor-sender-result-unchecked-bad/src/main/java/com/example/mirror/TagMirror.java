package com.example.mirror;

import java.time.Duration;
import java.util.Locale;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderRecord;
import reactor.util.retry.Retry;

@Component
class TagMirror {
  private final KafkaReceiver<String, String> receiver;
  private final KafkaSender<String, String> sender;

  TagMirror(KafkaReceiver<String, String> receiver, KafkaSender<String, String> sender) {
    this.receiver = receiver;
    this.sender = sender;
  }

  @EventListener(ApplicationReadyEvent.class)
  void start() {
    receiver.receive()
        .map(tag -> SenderRecord.create(new ProducerRecord<>("tags", tag.key(), tag.value().toLowerCase(Locale.ROOT)), tag.receiverOffset()))
        .concatMap(outgoing -> sender.send(Mono.just(outgoing)).next())
        .doOnNext(result -> {
          result.correlationMetadata().acknowledge();
        })
        .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofSeconds(5)))
        .subscribe();
  }
}
