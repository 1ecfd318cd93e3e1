package io.northwind.claims;

import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class ClaimListener {
    private static final Logger log = LoggerFactory.getLogger(ClaimListener.class);
    private final ClaimService service;
    private final MeterRegistry metrics;

    public ClaimListener(ClaimService service, MeterRegistry metrics) {
        this.service = service;
        this.metrics = metrics;
    }

    @KafkaListener(topics = "claims.filed")
    public void onMessage(ClaimFiled event) {
        log.debug("Received {}", event.claimId());
        service.register(event);
        metrics.counter("claims.filed.consumed").increment();
    }
}
