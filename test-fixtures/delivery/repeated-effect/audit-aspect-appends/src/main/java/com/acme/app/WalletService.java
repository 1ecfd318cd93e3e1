package com.acme.app;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Slf4j
@Service
@RequiredArgsConstructor
public class WalletService {
    private final JdbcTemplate jdbc;
    @Transactional
    public void credit(PaymentEvent e) {
        if (jdbc.update("INSERT INTO inbox (event_id) VALUES (?) ON CONFLICT DO NOTHING", e.eventId()) == 0) {
            return;
        }
        jdbc.update("UPDATE wallet SET balance = balance + ? WHERE id = ?", e.cents(), e.walletId());
    }
}
