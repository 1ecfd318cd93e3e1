package com.acme.app;

import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Slf4j
@Component
@RequiredArgsConstructor
public class PayoutListener {
    private final JdbcTemplate jdbc;
    @KafkaListener(topics = "payouts")
    @Transactional
    public void onPayouts(List<PaymentEvent> events) {
        for (PaymentEvent e : events) {
            if (jdbc.update("INSERT INTO inbox (event_id) VALUES (?) ON CONFLICT DO NOTHING", e.eventId()) == 0) {
                log.debug("duplicate {}", e.eventId());
                return;
            }
            jdbc.update("UPDATE wallet SET balance = balance + ? WHERE id = ?", e.cents(), e.walletId());
        }
    }
}
