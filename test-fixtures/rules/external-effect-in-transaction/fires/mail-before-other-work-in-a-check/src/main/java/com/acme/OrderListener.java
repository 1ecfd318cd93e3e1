package com.acme;

import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
@RequiredArgsConstructor
class OrderListener {
  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;
  private final MailSender sender;
  private final RestTemplate shop;

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    String id = order.topic() + "-" + order.partition() + "-" + order.offset();
    if (jdbc.queryForObject("SELECT count(*) FROM inbox WHERE id = ?", Integer.class, id) == 0) {
      SimpleMailMessage mail = new SimpleMailMessage();
      mail.setTo(order.value());
      sender.send(mail); // expect: external-effect-in-transaction
      shop.delete("/carts/{id}", order.key());
      jdbc.update("INSERT INTO inbox (id) VALUES (?)", id);
    }
    kafka.send("receipts", order.key());
  }
}
