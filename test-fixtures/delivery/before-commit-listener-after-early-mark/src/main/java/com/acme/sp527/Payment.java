package com.acme.sp527;

public record Payment(String id, long amount) {}
