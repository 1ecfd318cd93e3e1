package com.example.freight;

public record Shipment(String eventId, String customerId, long freightCents) {}
