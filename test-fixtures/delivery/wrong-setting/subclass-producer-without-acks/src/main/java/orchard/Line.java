package orchard;

import java.util.Properties;

public class Line {
  public static void main(String[] args) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("acks", "1");
    try (Labeler labeler = new Labeler(settings)) {
      labeler.label("first").get();
    }
  }
}
