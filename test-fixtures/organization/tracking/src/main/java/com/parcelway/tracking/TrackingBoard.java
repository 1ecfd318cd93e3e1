package com.parcelway.tracking;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class TrackingBoard {
  private final Set<String> underway = ConcurrentHashMap.newKeySet();

  @KafkaListener(topics = "parcels-dispatched")
  void show(String parcel) {
    underway.add(parcel);
  }
}
