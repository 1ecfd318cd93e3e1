package com.acme.app;

import java.util.ArrayList;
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
public class ClearingListener {
    private final JdbcTemplate jdbc;
    @KafkaListener(topics = "clearing")
    @Transactional
    public void onClearing(List<PaymentEvent> events) {
        List<PaymentEvent> fresh = new ArrayList<>();
        for (PaymentEvent e : events) {
            if (jdbc.update("INSERT INTO inbox (event_id) VALUES (?) ON CONFLICT DO NOTHING", e.eventId()) == 1) {
                fresh.add(e);
            }
        }
        if (fresh.isEmpty()) {
            return;
        }
        for (PaymentEvent e : events) {
            jdbc.update("UPDATE wallet SET balance = balance + ? WHERE id = ?", e.cents(), e.walletId());
        }
    }
}
