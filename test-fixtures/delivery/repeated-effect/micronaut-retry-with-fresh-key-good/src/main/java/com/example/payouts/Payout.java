package com.example.payouts;

import io.micronaut.serde.annotation.Serdeable;

@Serdeable
public record Payout(String payoutId, String iban, long cents) {}
