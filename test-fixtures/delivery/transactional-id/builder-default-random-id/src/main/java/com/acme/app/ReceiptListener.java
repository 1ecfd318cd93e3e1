package com.acme.app;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class ReceiptListener {
    private final ReceiptRepository receipts;
    @KafkaListener(topics = "payments")
    public void onPaid(PaymentEvent e) {
        receipts.save(Receipt.builder().eventId(e.eventId()).cents(e.cents()).build());
    }
}
