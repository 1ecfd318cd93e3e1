package com.acme.scanlistener;

public record Scan(String scanId, String depot) {}
