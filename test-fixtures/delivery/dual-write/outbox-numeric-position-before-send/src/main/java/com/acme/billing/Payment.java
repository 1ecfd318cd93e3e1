package com.acme.billing;

public record Payment(long id, long amount) {}
