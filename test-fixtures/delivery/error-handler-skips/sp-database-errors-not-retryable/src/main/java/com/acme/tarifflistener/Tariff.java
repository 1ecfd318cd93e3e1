package com.acme.tarifflistener;

public record Tariff(String code, long cents) {}
