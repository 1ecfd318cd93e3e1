package dev.eoslint.fork;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The options with which the command's launcher starts Java, and those that users add. */
public final class JvmOptions {

  /** The variables from which every JVM takes options. */
  public static final List<String> VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private JvmOptions() {}

  /** Returns the JVM options that are compatible with any option of the user's. */
  public static List<String> general() throws IOException {
    return read("jvm.options");
  }

  /**
   * Returns the JVM options that choose the garbage collector and size the memory. Java does not
   * start if the user names another collector.
   */
  public static List<String> collector() throws IOException {
    return read("collector.options");
  }

  /** Returns the values of the {@link #VARIABLES}. */
  public static List<String> inEnvironment(Map<String, String> environment) {
    return VARIABLES.stream().flatMap(name -> Stream.ofNullable(environment.get(name))).toList();
  }

  private static List<String> read(String name) throws IOException {
    try (InputStream in = JvmOptions.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("-"))
          .toList();
    }
  }
}
