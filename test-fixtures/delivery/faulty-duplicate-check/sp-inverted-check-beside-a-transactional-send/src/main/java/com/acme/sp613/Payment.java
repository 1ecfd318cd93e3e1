package com.acme.sp613;

public record Payment(String id, long amount) {}
