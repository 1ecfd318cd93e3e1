package example;

import java.util.Map;
import java.util.Properties;

public class Setup {
  private static Setup current;
  private final Properties reader = new Properties();
  private final Properties writer = new Properties();

  public static void load() {
    Map<String, Map<String, Object>> file = vendor.Layers.merge(Setup.class.getResourceAsStream("/scales.yml"));
    current = new Setup();
    copy(file.get("reader"), current.reader);
    copy(file.get("writer"), current.writer);
  }

  private static void copy(Map<String, Object> section, Properties target) {
    section.forEach((key, value) -> target.put(key, expand(value.toString())));
  }

  private static String expand(String text) {
    return text.startsWith("${") ? System.getenv(text.substring(2, text.length() - 1)) : text;
  }

  public static Setup current() {
    return current;
  }

  public Properties reader() {
    return reader;
  }

  public Properties writer() {
    return writer;
  }

  private Setup() {}
}
