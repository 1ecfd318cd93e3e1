package com.acme.sp527;

public record PaymentSeen(Payment payment) {}
