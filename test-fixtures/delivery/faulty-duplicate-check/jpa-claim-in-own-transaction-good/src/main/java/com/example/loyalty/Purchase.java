package com.example.loyalty;

public record Purchase(String eventId, String memberId, int points) {}
