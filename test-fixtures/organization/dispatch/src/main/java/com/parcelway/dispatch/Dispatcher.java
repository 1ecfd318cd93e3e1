package com.parcelway.dispatch;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Dispatcher {
  private final KafkaTemplate<Object, Object> template;

  Dispatcher(KafkaTemplate<Object, Object> template) {
    this.template = template;
  }

  @KafkaListener(topics = "parcels-packed")
  void dispatch(String parcel) {
    template.send("parcels-dispatched", parcel);
  }
}
