package com.acme.app;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class CreditListener {
    private final WalletService wallets;
    @KafkaListener(topics = "credits")
    public void onCredit(PaymentEvent e) {
        wallets.credit(e);
    }
}
