package com.example.returns;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class ReturnListener {
  private final Inbox inbox;
  private final StockRepository stock;

  @Transactional
  @KafkaListener(topics = "returns")
  public void onReturn(ItemReturned event) {
    String key = "return:" + event.eventId();
    if (inbox.contains(key)) {
      return;
    }
    Stock item = stock.findById(event.sku()).orElseGet(() -> new Stock(event.sku(), 0));
    item.setOnHand(item.getOnHand() + event.quantity());
    stock.save(item);
    inbox.add(key);
  }
}
