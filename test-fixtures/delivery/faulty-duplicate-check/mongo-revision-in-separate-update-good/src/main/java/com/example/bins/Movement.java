package com.example.bins;

public record Movement(String binId, long revision, int delta) {}
