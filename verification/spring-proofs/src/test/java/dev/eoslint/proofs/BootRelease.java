package dev.eoslint.proofs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The jars of one release of Spring Boot, which are loaded apart from those of the tests. */
final class BootRelease {
  private final String version;
  private final List<String> artifacts;
  private String classPath;
  private ClassLoader loader;

  /**
   * Describes a release.
   *
   * @param artifacts further dependencies, as {@code group:artifact} or with a version
   */
  BootRelease(String version, String... artifacts) {
    this.version = version;
    this.artifacts = List.of(artifacts);
  }

  /** Returns the highest release that Maven finds, which may be a milestone. */
  static BootRelease newest() throws IOException, InterruptedException {
    Path jar = new BootRelease("[4.2,999)").jar("spring-boot");
    return new BootRelease(jar.getParent().getFileName().toString());
  }

  /** Returns the jar of an artifact in the local repository. */
  Path jar(String artifact) throws IOException, InterruptedException {
    return Stream.of(classPath().split(File.pathSeparator, 0))
        .map(Path::of)
        .filter(jar -> jar.getParent().getParent().endsWith(artifact))
        .findFirst()
        .orElseThrow();
  }

  boolean isAtLeast(String minor) {
    return version.replace("[", "").compareTo(minor) >= 0;
  }

  String pom() {
    String kafka =
        isAtLeast("4.0")
            ? "org.springframework.boot:spring-boot-starter-kafka"
            : "org.springframework.kafka:spring-kafka";
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>%s</version>
      </parent>
      <artifactId>relay</artifactId>
      <version>1</version>
      <dependencies>
    %s  </dependencies>
    </project>
    """
        .formatted(
            version,
            Stream.concat(
                    Stream.of("org.springframework.boot:spring-boot-starter", kafka),
                    artifacts.stream())
                .map(BootRelease::dependency)
                .collect(joining()));
  }

  private static String dependency(String artifact) {
    String[] parts = artifact.split(":", 0);
    return "    <dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>\n"
        .formatted(
            parts[0], parts[1], parts.length > 2 ? "<version>" + parts[2] + "</version>" : "");
  }

  /** Returns the class path, which Maven resolves at the first call. */
  synchronized String classPath() throws IOException, InterruptedException {
    if (classPath == null) {
      Path folder = Machine.temporaryFolder();
      try {
        Files.writeString(folder.resolve("pom.xml"), pom());
        Process maven =
            new ProcessBuilder(
                    "mvn",
                    "--batch-mode",
                    "--quiet",
                    "dependency:build-classpath",
                    "-Dmdep.outputFile=jars")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String log = new String(maven.getInputStream().readAllBytes(), UTF_8);
        assertThat(maven.waitFor()).as(log).isZero();
        classPath = Files.readString(folder.resolve("jars"));
      } finally {
        Machine.delete(folder);
      }
    }
    return classPath;
  }

  synchronized ClassLoader loader() throws IOException, InterruptedException {
    if (loader == null) {
      List<URL> jars = new ArrayList<>();
      for (String jar : classPath().split(File.pathSeparator, 0)) {
        jars.add(Path.of(jar).toUri().toURL());
      }
      loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
    return loader;
  }

  @Override
  public String toString() {
    return "Boot " + version;
  }
}
