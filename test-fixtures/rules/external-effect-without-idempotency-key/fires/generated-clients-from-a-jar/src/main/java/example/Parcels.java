package example;

import com.carrier.PickupsApi;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Parcels {
  private final PickupsApi pickups;

  Parcels(PickupsApi pickups) {
    this.pickups = pickups;
  }

  @KafkaListener(topics = "parcels")
  void onParcel(String parcel) {
    pickups.createSession(parcel);
    if (pickups.findRoutesByParcel(parcel).isEmpty()) {
      pickups.createRoute(parcel);
    }
    pickups.createPickup(parcel).block(); // expect: external-effect-without-idempotency-key
  }
}
