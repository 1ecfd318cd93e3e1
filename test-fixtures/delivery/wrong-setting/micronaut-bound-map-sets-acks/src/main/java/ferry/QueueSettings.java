package ferry;

import io.micronaut.context.annotation.ConfigurationProperties;
import java.util.Map;

@ConfigurationProperties("ferry")
class QueueSettings {
  @ConfigurationProperties("writer")
  static class Writer {
    Map<String, String> properties;

    Map<String, String> getProperties() {
      return properties;
    }
  }
}
