package com.example.payouts;

import io.micronaut.serde.annotation.Serdeable;

@Serdeable
public record BankTransfer(String iban, long cents) {}
