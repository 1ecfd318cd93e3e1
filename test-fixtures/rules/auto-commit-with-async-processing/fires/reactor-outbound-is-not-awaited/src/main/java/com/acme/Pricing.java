package com.acme;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderOptions;
import reactor.kafka.sender.SenderRecord;

class Pricing {

  public static void main(String[] arguments) {
    Map<String, Object> consumer = new HashMap<>();
    consumer.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, System.getenv("KAFKA_SERVERS"));
    consumer.put(ConsumerConfig.GROUP_ID_CONFIG, "pricing");
    Map<String, Object> producer = new HashMap<>();
    producer.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, System.getenv("KAFKA_SERVERS"));

    ReceiverOptions<String, String> options =
        ReceiverOptions.<String, String>create(consumer).subscription(List.of("orders"));
    KafkaReceiver<String, String> receiver = KafkaReceiver.create(options);
    KafkaSender<String, String> sender =
        KafkaSender.create(SenderOptions.<String, String>create(producer));
    receiver
        .receive()
        .doOnNext(
            order -> {
              // expect: auto-commit-with-async-processing, unchecked-send
              sender.createOutbound().send(Mono.just(priced(order, order.key()))).then().subscribe();
              order.receiverOffset().acknowledge();
            })
        .blockLast();
  }

  private static <T> SenderRecord<String, String, T> priced(
      ConsumerRecord<String, String> order, T correlation) {
    return SenderRecord.create(
        new ProducerRecord<>("priced-orders", order.key(), order.value()), correlation);
  }
}
