package com.acme.app;

public record PaymentEvent(String eventId, String walletId, long cents) {
}
