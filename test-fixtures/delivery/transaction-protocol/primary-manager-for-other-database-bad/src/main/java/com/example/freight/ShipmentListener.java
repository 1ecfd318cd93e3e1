package com.example.freight;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class ShipmentListener {
  private final FreightBilling billing;

  ShipmentListener(FreightBilling billing) {
    this.billing = billing;
  }

  @KafkaListener(topics = "shipments")
  public void onShipment(Shipment shipment) {
    billing.charge(shipment);
  }
}
