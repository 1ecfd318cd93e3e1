package io.northwind.claims;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class ConsumerSetup {
    @Bean
    public DefaultErrorHandler errorHandler(ParkingLot lot) {
        return new DefaultErrorHandler(lot::park, new FixedBackOff(0L, 0L));
    }
}
