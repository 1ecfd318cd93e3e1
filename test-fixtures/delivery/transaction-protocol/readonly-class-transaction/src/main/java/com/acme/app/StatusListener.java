package com.acme.app;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class StatusListener {
    private final ParcelService service;
    @KafkaListener(topics = "shipments")
    public void onStatus(ShipmentEvent e) {
        service.changeStatus(e);
    }
}
