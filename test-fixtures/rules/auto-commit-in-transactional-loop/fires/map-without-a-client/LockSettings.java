import java.util.Properties;

class LockSettings {
  static final Properties KAFKA = new Properties();

  static {
    KAFKA.put("transactional.id", "locks"); // expect: hardcoded-transactional-id
    KAFKA.put("isolation.level", "read_committed");
    KAFKA.put("enable.auto.commit", "true"); // expect: auto-commit-in-transactional-loop
  }
}
