package com.example.clearing;

public record Transfer(String transferId, String payer, String payee, long cents) {}
