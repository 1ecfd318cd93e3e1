package com.acme.billing;

public interface Step {
  void apply(Payment item);
}
