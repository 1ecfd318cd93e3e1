package com.acme.app;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Slf4j
@Component
@RequiredArgsConstructor
public class InterestListener {
    private final HandledEventRepository handled;
    private final AccountRepository accounts;
    @KafkaListener(topics = "interest")
    @Transactional
    public void onInterest(PaymentEvent e) {
        if (handled.existsById(e.eventId())) {
            return;
        }
        Account a = accounts.findById(e.walletId()).orElseThrow();
        a.setBalance(a.getBalance() + e.cents());
        handled.save(new HandledEvent(key(e)));
    }

    private static String key(PaymentEvent e) {
        return "interest:" + e.eventId();
    }
}
