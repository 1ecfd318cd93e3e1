package example;

import org.springframework.kafka.annotation.KafkaListener;

class Beds {
  private final Log log;

  Beds(Log log) {
    this.log = log;
  }

  @KafkaListener(topics = "beds")
  public void onBed(String bed) {
    log.note(bed);
  }
}
