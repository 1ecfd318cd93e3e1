package com.example.crm;

public record Lead(String leadId, String company, String stage) {}
