package com.example.donations;

public record Donation(String donationId, String campaignId, long cents) {}
