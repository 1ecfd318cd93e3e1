package shop;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class Settings {
  static final Map<String, Object> DEFAULTS = Map.of();

  static Map<String, Object> consumer() {
    return Stream.of(
            Map.entry("group.id", "relay"),
            Map.entry("enable.auto.commit", "false"),
            Map.entry("isolation.level", "read_committed"),
            Map.entry("enable.auto.commit", "true"))
        .collect(Collectors.toMap(e -> e.getKey(), e -> e.getValue(), (a, b) -> a));
  }

  static Map<String, Object> producer() {
    return Map.of("transactional.id", "relay-" + System.getenv("POD_NAME"));
  }
}
