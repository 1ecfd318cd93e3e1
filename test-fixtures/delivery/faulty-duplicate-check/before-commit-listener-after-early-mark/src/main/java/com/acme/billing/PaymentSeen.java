package com.acme.billing;

public record PaymentSeen(Payment payment) {}
