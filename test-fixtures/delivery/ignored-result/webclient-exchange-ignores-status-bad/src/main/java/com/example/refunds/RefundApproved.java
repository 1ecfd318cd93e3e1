package com.example.refunds;

public record RefundApproved(String refundId, String paymentId, long cents) {}
