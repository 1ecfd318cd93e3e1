package com.example.returns;

public record ItemReturned(String eventId, String sku, int quantity) {}
