package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Beds {
  @Autowired private ApplicationContext context;

  @KafkaListener(topics = "beds")
  public void onBed(String bed) {
    context.getBean(Diary.class).note(bed);
  }
}
