package com.acme.invoicelistener;

public record Invoice(String eventId, String number, long cents) {}
