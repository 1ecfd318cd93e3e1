package dev.eoslint.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The launcher of a distribution. Both builds start through it, and so get the same JVM options.
 */
record LaunchScript(Path distribution) {

  private static final List<String> VARIABLES =
      List.of("EOSLINT_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  List<String> command(Path jar) {
    return List.of(
        "env",
        "EOSLINT_CACHE=off",
        "EOSLINT_JAR=" + jar,
        "JAVA_HOME=" + System.getProperty("java.home"),
        "sh",
        distribution.resolve("bin/eoslint").toString());
  }

  /** Returns a checksum of {@code jar} and of how it is started. */
  String digest(Path jar) throws IOException {
    Digest digest =
        new Digest().content(jar).content(distribution).text(Runtime.version().toString());
    VARIABLES.forEach(name -> digest.text(System.getenv().getOrDefault(name, "")));
    return digest.hex();
  }
}
