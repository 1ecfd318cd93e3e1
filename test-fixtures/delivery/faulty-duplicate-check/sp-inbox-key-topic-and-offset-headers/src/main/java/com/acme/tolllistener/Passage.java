package com.acme.tolllistener;

public record Passage(String plate, long cents) {}
