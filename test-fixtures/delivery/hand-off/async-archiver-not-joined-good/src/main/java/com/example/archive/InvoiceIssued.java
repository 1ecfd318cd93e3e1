package com.example.archive;

public record InvoiceIssued(String number, String customerId, String xml) {}
