package example;

import java.util.List;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Beds {
  private final List<Chore> chores;

  Beds(List<Chore> chores) {
    this.chores = chores;
  }

  @KafkaListener(topics = "beds")
  public void onBed(String bed) {
    chores.forEach(chore -> chore.carryOut(bed));
  }
}
