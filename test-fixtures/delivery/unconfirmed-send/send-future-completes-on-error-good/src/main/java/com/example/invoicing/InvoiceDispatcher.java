package com.example.invoicing;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.springframework.jdbc.core.JdbcTemplate;

public class InvoiceDispatcher {
  private final Producer<String, String> producer = Kafka.producer();
  private final JdbcTemplate jdbc;

  public InvoiceDispatcher(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  public void dispatch() {
    for (Map<String, Object> invoice : jdbc.queryForList("SELECT number, xml FROM invoices WHERE status = 'READY'")) {
      String number = (String) invoice.get("number");
      CompletableFuture<RecordMetadata> acknowledged = new CompletableFuture<>();
      producer.send(new ProducerRecord<>("issued-invoices", number, (String) invoice.get("xml")), Callbacks.completing(acknowledged));
      acknowledged.join();
      jdbc.update("UPDATE invoices SET status = 'DISPATCHED' WHERE number = ?", number);
    }
  }
}
