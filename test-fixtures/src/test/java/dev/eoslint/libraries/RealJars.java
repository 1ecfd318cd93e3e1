package dev.eoslint.libraries;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The jars of Kafka and Spring that the tests run with, to compile and to lint against. */
final class RealJars {
  private static final Pattern WANTED =
      Pattern.compile("(kafka-clients|spring-|slf4j-api|micrometer-).*\\.jar");

  private RealJars() {}

  static List<Path> all() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .filter(jar -> WANTED.matcher(String.valueOf(jar.getFileName())).matches())
        .toList();
  }
}
