package example.depot;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class ParcelListener {
  private final Registry registry;

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    registry.store(parcel);
  }
}
