package io.northwind.claims;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class ParkingLot {
    private static final Logger log = LoggerFactory.getLogger(ParkingLot.class);
    private final KafkaTemplate<Object, Object> kafka;

    public ParkingLot(KafkaTemplate<Object, Object> kafka) {
        this.kafka = kafka;
    }

    public void park(ConsumerRecord<?, ?> record, Exception cause) {
        log.warn("Parking offset {}", record.offset(), cause);
        kafka.send("claims.parked", record.key(), record.value());
    }
}
