import java.util.HashMap;
import java.util.Map;

class LockSettings {
  static Map<String, Object> common() {
    return Map.of("group.id", "locks", "transactional.id", "locks-" + System.getenv("HOSTNAME"));
  }

  static Map<String, Object> exactlyOnce() {
    Map<String, Object> settings = new HashMap<>(common());
    settings.put("enable.auto.commit", "false");
    settings.put("isolation.level", "read_committed");
    return settings;
  }
}
