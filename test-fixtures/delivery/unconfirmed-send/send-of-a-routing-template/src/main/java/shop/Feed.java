package shop;

import com.exchange.client.TradeListener;
import org.springframework.kafka.core.RoutingKafkaTemplate;
import org.springframework.stereotype.Service;

@Service
class Feed implements TradeListener {
  private final RoutingKafkaTemplate kafka;

  Feed(RoutingKafkaTemplate kafka) {
    this.kafka = kafka;
  }

  @Override
  public void onTrade(String event) {
    kafka.send("feed", event);
  }
}
