package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Beds {
  @Autowired private com.vendor.Sprinklers sprinklers;

  @KafkaListener(topics = "beds")
  public void onBed(String bed) {
    System.out.println(sprinklers.open(bed));
  }
}
