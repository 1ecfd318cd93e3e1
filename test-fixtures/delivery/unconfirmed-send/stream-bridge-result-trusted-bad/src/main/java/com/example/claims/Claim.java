package com.example.claims;

public record Claim(String claimId, String policyId, long cents) {}
