package com.brightlane.miles;

import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class FlightListener {
    private static final Logger log = LoggerFactory.getLogger(FlightListener.class);
    private final MilesService service;
    private final MeterRegistry metrics;

    public FlightListener(MilesService service, MeterRegistry metrics) {
        this.service = service;
        this.metrics = metrics;
    }

    @KafkaListener(topics = "flights.flown")
    public void onMessage(Flown event) {
        log.debug("Received {}", event.couponId());
        service.accrue(event);
        metrics.counter("flights.flown.consumed").increment();
    }
}
