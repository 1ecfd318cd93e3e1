package com.example.meters;

public record Usage(String meterId, long sequence, long wattHours) {}
