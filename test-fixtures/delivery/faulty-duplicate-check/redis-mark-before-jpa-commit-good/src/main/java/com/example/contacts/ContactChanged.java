package com.example.contacts;

public record ContactChanged(String eventId, String customerId, String email, String phone) {}
