package com.example.wallets;

public class RateUnavailableException extends Exception {
  RateUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
