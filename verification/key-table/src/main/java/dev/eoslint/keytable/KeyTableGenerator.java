package dev.eoslint.keytable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the Kafka releases that the build has fetched and writes the table of their keys. */
public final class KeyTableGenerator {
  private static final Pattern CLIENTS = Pattern.compile("kafka-clients-([\\d.]+)\\.jar");

  private KeyTableGenerator() {}

  /**
   * Writes the table.
   *
   * @param arguments the folder with the jars of all Kafka releases and of what they need; the file
   *     to write
   * @throws IOException when the libraries cannot be read or the file cannot be written
   * @throws ReflectiveOperationException when a Kafka release does not look as expected
   */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    if (arguments.length != 2) {
      throw new IllegalArgumentException("Expected: <libraries> <file>");
    }
    Files.writeString(
        Path.of(arguments[1]), new KeyTable(releasesIn(Path.of(arguments[0]))).render());
  }

  /**
   * Loads the newest patch of each minor release in a folder, oldest first.
   *
   * @param libraries the folder of the jars, as for {@link #main}
   * @throws IOException when the libraries cannot be read
   * @throws ReflectiveOperationException when a Kafka release does not look as expected
   */
  static List<KafkaRelease> releasesIn(Path libraries)
      throws IOException, ReflectiveOperationException {
    List<String> names;
    try (Stream<Path> files = Files.list(libraries)) {
      names = files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
    List<String> versions =
        names.stream()
            .map(CLIENTS::matcher)
            .filter(Matcher::matches)
            .map(name -> name.group(1))
            .sorted(Comparator.comparing(KeyTableGenerator::numbers, Arrays::compare))
            .toList();
    Map<String, KafkaRelease> releases = new LinkedHashMap<>();
    for (String version : versions) {
      List<Path> jars =
          names.stream()
              .filter(name -> !name.startsWith("kafka-") || name.endsWith("-" + version + ".jar"))
              .map(libraries::resolve)
              .toList();
      KafkaRelease release = KafkaRelease.load(version, jars);
      releases.put(release.minorVersion(), release);
    }
    return new ArrayList<>(releases.values());
  }

  private static int[] numbers(String version) {
    return Arrays.stream(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }
}
