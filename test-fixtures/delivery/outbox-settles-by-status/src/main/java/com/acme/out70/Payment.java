package com.acme.out70;

public record Payment(String id, long amount) {}
