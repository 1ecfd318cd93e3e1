package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker in this JVM needs its own kafka-clients, so the oldest one runs in another. */
final class OldestClientTest extends DrillFixture {
  @Test
  void drillsShowTheirMistakes(@TempDir Path folder) throws Exception {
    Pattern needed = Pattern.compile("test-classes|drills|assertj|byte-buddy|slf4j");
    String classPath =
        Stream.concat(
                Stream.of("target/oldest/kafka-clients.jar"),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                    .filter(needed.asPredicate()))
            .collect(Collectors.joining(File.pathSeparator));
    Path log = folder.resolve("log");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    int exitCode =
        new ProcessBuilder(
                java, "-XX:TieredStopAtLevel=1", "-cp", classPath, Main.class.getName(), broker)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();

    assertThat(Files.readString(log)).contains("All proofs hold with kafka-clients 3.2.");
    assertThat(exitCode).isZero();
  }

  static final class Main {
    public static void main(String[] args) throws IOException {
      for (Proof proof : Proof.values()) {
        proof.failsWithTheMistakeAndPassesWithout(Billing.Framework.PLAIN, args[0]);
      }
      Properties client = new Properties();
      try (InputStream file = Main.class.getResourceAsStream("/kafka/kafka-version.properties")) {
        client.load(file);
      }
      System.out.println("All proofs hold with kafka-clients " + client.get("version"));
    }
  }
}
