package com.example.wallets;

import java.math.BigDecimal;

public record TopUp(String topUpId, String walletId, String currency, BigDecimal amount) {}
