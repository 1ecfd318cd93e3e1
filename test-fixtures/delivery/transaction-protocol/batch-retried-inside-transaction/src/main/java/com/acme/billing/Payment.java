package com.acme.billing;

public record Payment(String id, long amount) {}
