package orchard;

import java.util.Properties;

public class Line {
  public static void main(String[] args) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("transactional.id", "labeler");
    try (Labeler labeler = new Labeler(settings)) {
      labeler.initTransactions();
      labeler.beginTransaction();
      labeler.label("first");
      labeler.commitTransaction();
    }
  }
}
