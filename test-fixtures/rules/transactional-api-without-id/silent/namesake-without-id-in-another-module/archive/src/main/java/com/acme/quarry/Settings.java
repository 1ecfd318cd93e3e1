package com.acme.quarry;

import java.util.HashMap;
import java.util.Map;

final class Settings {

  static Map<String, Object> ofProducer() {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", System.getenv("BROKERS"));
    return settings;
  }
}
