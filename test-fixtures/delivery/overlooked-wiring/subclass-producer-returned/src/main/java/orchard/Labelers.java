package orchard;

import java.util.Properties;

public class Labelers {
  public static Labeler open() throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    Labeler labeler = new Labeler(settings);
    labeler.label("hello").get();
    return labeler;
  }
}
