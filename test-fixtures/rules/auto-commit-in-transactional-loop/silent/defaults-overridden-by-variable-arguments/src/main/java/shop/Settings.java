package shop;

import java.util.HashMap;
import java.util.Map;

final class Settings {
  static final Map<String, Object> DEFAULTS =
      Map.of("enable.auto.commit", "true", "auto.offset.reset", "earliest");

  static Map<String, Object> with(Object... kv) {
    Map<String, Object> m = new HashMap<>(DEFAULTS);
    for (int i = 0; i < kv.length; i += 2) m.put((String) kv[i], kv[i + 1]);
    return m;
  }

  static Map<String, Object> consumer() {
    return with(
        "group.id", "relay", "enable.auto.commit", "false", "isolation.level", "read_committed");
  }

  static Map<String, Object> producer() {
    return Map.of("transactional.id", "relay-" + System.getenv("POD_NAME"));
  }
}
