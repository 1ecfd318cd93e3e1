package shop;

import com.google.common.collect.ImmutableMap;
import java.util.Map;

final class Settings {
  static final Map<String, Object> DEFAULTS =
      Map.of("enable.auto.commit", "true", "auto.offset.reset", "earliest");

  static Map<String, Object> consumer() {
    return ImmutableMap.<String, Object>builder()
        .putAll(DEFAULTS)
        .put("group.id", "relay")
        .put("enable.auto.commit", "false")
        .put("isolation.level", "read_committed")
        .buildKeepingLast();
  }

  static Map<String, Object> producer() {
    return Map.of("transactional.id", "relay-" + System.getenv("POD_NAME"));
  }
}
