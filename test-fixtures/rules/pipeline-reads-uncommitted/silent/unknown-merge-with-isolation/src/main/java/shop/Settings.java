package shop;

import com.vendor.Vendor;
import java.util.Map;

final class Settings {
  static final Map<String, Object> DEFAULTS =
      Map.of("enable.auto.commit", "true", "auto.offset.reset", "earliest");

  static Map<String, Object> consumer() {
    return Vendor.merge(
        DEFAULTS,
        Map.<String, Object>of(
            "group.id", "relay", "enable.auto.commit", "false", "isolation.level", "read_committed"));
  }

  static Map<String, Object> producer() {
    return Map.of("transactional.id", "relay-" + System.getenv("POD_NAME"));
  }
}
